// SPDX-License-Identifier: Apache-2.0
// Starts the page of a running lab.
/* global start, fragment, stored, LabSource, ActionGate, CommandRunner, Actions, Gestures, LessonPage, CourseDialog, CommandLine */

/** Moves the key from the address bar into the storage of this tab. */
function takeKey() {
  const key = fragment().get('key')?.replace(/[^\w-]/g, '');
  if (key) history.replaceState(null, '', location.pathname);
  return stored('sessionStorage', 'key', key) ?? '';
}

const labSource = new LabSource(takeKey());

start(labSource, player => {
  if (!labSource.mayAct) return {lesson: new LessonPage(labSource, player, undefined, undefined)};
  const gate = new ActionGate(labSource, player);
  const runner = new CommandRunner(labSource, gate, () => player.goLive());
  const actions = new Actions(labSource, runner, gate);
  new Gestures(actions);
  return {
    runner,
    actions,
    lesson: new LessonPage(labSource, player, runner, new CourseDialog(labSource, runner)),
    line: new CommandLine(labSource, runner),
  };
});
