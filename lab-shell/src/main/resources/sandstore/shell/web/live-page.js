// SPDX-License-Identifier: Apache-2.0
// Starts the page of a running lab.
/* global start, fragment, stored, LabSource, CommandRunner, Actions, Gestures, LessonPage, CourseDialog, CommandLine */

/** Moves the key from the address bar into the storage of this tab. */
function takeKey() {
  const key = fragment().get('key')?.replace(/[^\w-]/g, '');
  if (key) history.replaceState(null, '', location.pathname);
  return stored('sessionStorage', 'key', key) ?? '';
}

const labSource = new LabSource(takeKey());

start(labSource, player => {
  if (!labSource.mayAct) return {lesson: new LessonPage(labSource, player, undefined, undefined)};
  const runner = new CommandRunner(labSource, () => player.goLive());
  const actions = new Actions(labSource, runner);
  new Gestures(actions);
  return {
    runner,
    actions,
    lesson: new LessonPage(labSource, player, runner, new CourseDialog(labSource, runner)),
    line: new CommandLine(labSource, runner),
  };
});
