// SPDX-License-Identifier: Apache-2.0
// The controls of the past: the slider with its marks, the buttons, and the sentence of the shown moment.

const MARKS = {election: SIGNS.LEADER, fault: SIGNS.FAULT, failed: SIGNS.NO, note: SIGNS.NOTE};
/** In pixels. */
const MARK_WIDTH = 13;
const NOTE_MILLIS = 4000;

/** Connects the buttons, and returns what their keys do. */
function connectTimeControls(source, player) {
  const clicks = {
    back: () => player.step(-1),
    play: () => player.togglePause(),
    forward: () => player.step(1),
    live: () => player.goLive(),
    walk: () => player.walkThroughElection(),
  };
  for (const id in clicks) $(id).onclick = clicks[id];
  $('live').hidden = !source.isLive;
  $('speed').onchange = () => player.speed = +$('speed').value;
  $('slider').oninput = () => player.seek(Math.min(source.end, Math.round(1000 * $('slider').value)));
  // Hundreds of marks are one stop of the Tab key.
  $('marks').onkeydown = ({key, target}) => ({ArrowLeft: target.previousSibling, ArrowRight: target.nextSibling})[key]?.focus();
  return {',': clicks.back, ' ': clicks.play, '.': clicks.forward, l: clicks.live, w: clicks.walk};
}

function drawTime(source, player) {
  const {begin, end} = source;
  const {mode, time} = player;
  Object.assign($('slider'), {min: begin / 1000, max: end / 1000});
  if (!$('slider').matches(':active')) $('slider').value = time / 1000;
  $('slider').ariaValueText = mode === 'live' ? 'now' : seconds(time);
  $('speed').value = player.speed;
  $('speed').hidden = mode === 'live'; // it would be mistaken for the speed of the cluster's clock
  $('walk').disabled = !source.election.length;
  $('live').setAttribute('aria-pressed', mode === 'live');
  render($('play'), mode === 'paused' ? 'Play' : mode === 'live' ? 'Look back' : 'Pause');
  const digits = mode === 'playing' && player.speed >= 1 ? 1 : 3;
  render($('position'), mode === 'live' ? seconds(time, 0) : `${(time / 1000).toFixed(digits)} of ${seconds(end, digits)}`);
  render($('says'), captions(source, player).filter(Boolean).join('\n'));
  render($('marks'), drawTimeMarks(source, player));
}

/** A mark that would cover the one before it joins that one's title. */
function drawTimeMarks({marks, begin, end}, player) {
  const shown = [];
  for (const {kind, t, text} of marks.filter(mark => mark.t >= begin).sort((a, b) => a.t - b.t)) {
    const [part, title, upper] = [(t - begin) / Math.max(1, end - begin), `${seconds(t)}: ${text}`, kind === 'election' || kind === 'note'];
    const before = shown.findLast(other => other.upper === upper);
    if (before && (part - before.part) * $('marks').clientWidth < MARK_WIDTH) before.title += `\n${title}`;
    else shown.push({kind, t, part, title, upper});
  }
  return shown.map(({kind, t, part, title, upper}, i) => h('button', {
    class: `${upper ? 'upper' : ''} ${MARKS[kind].tone}`, style: {left: `${(100 * part).toFixed(1)}%`},
    title, tabindex: i === shown.length - 1 ? 0 : -1, 'aria-label': title, onclick: () => player.seek(t),
  }, MARKS[kind].glyph));
}

function captions(source, {mode, moment, time, walk, problem}) {
  const notes = source.marks.filter(mark => mark.kind === 'note' && time >= mark.t && time < mark.t + NOTE_MILLIS);
  const step = walk.includes(moment.n) ? `Step ${walk.indexOf(moment.n) + 1} of ${walk.length}` : `Event e${moment.e}`;
  const sentence = moment.says ? `${step}: ${moment.says}` : source.isLive && 'You look at the past. That does not affect the cluster.';
  return [problem || (isStill(mode) && sentence), ...notes.map(note => `${SIGNS.NOTE.glyph} ${note.text}`)];
}

const isStill = mode => mode === 'paused' || mode === 'walking';
