// SPDX-License-Identifier: Apache-2.0
// Reads the frames of a running lab. The page and its shared worker both use this file.

/** The folder of the routes, also below the path prefix of a proxy, and in the worker. */
const WEB = location.origin + location.pathname.replace(/(\/web(\/|\/worker\.js)?|\/)?$/, '/web');

/** The lab sends its clock every second. */
const SILENCE_MILLIS = 8000;

/** Calls `deliver` with `{lines}` or `{problem}`, and connects again after a failure. Returns a function that ends it. */
function followFrames(key, deliver) {
  let connection;
  let ended = false;
  let timer;

  function expectMore() {
    clearTimeout(timer);
    timer = setTimeout(() => connection.abort(), SILENCE_MILLIS);
  }

  async function read() {
    connection = new AbortController();
    expectMore();
    const response = await fetch(`${WEB}/frames`, {headers: {authorization: `Bearer ${key}`}, signal: connection.signal, cache: 'no-store'});
    if (!response.ok) return (await response.json()).message;
    const reader = response.body.pipeThrough(new TextDecoderStream()).getReader();
    let rest = '';
    for (let part = await reader.read(); !part.done && !ended; part = await reader.read()) {
      expectMore();
      const lines = (rest + part.value).split('\n');
      rest = lines.pop();
      if (lines.length) deliver({lines}); // a part of a frame does not say yet which cluster this is
    }
  }

  async function connect() {
    const problem = await read().catch(() => undefined);
    clearTimeout(timer);
    if (ended) return;
    deliver({problem: problem ?? 'the lab does not answer'});
    timer = setTimeout(connect, 1000);
  }

  connect();
  return () => {
    ended = true;
    clearTimeout(timer);
    connection.abort();
  };
}
