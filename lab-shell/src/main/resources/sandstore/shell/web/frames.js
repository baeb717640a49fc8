// SPDX-License-Identifier: Apache-2.0
// Merges frames into moments. FrameWriter.java describes a frame.

const GONE = 'That moment is gone: it is before the first saved one.';

/** Applies a JSON merge patch (RFC 7396). It changes neither argument. */
function merge(target, patch) {
  if (typeof patch !== 'object' || Array.isArray(patch)) return patch;
  const result = {...target};
  for (const key in patch) {
    if (patch[key] === null) delete result[key];
    else result[key] = merge(result[key], patch[key]);
  }
  return result;
}

/** A moment is a frame with the whole state. */
const momentAfter = (moment, frame) => ({...frame, view: frame.view ?? merge(moment.view, frame.patch)});
