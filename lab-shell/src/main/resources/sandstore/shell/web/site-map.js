// SPDX-License-Identifier: Apache-2.0
// The first page of the site: where to begin, and the course as paths with the reader's progress.
/* global SIGNS, $, h, render, count, applyTheme, unpack, ReaderProgress, scoreText, SiteFilm */

/** @typedef {{id: string, title: string, file: string, minutes: number, concepts: string[], prerequisites: string[]}} SiteItem */
/** @typedef {{title: string, items: SiteItem[]}} SitePath */

const readerProgress = new ReaderProgress();

/** @param {SiteItem} item */
const isDone = ({id}) => readerProgress.of(id).done;
/** @param {SiteItem} item */
const isBegun = item => !isDone(item) && readerProgress.of(item.id).card > 0;

/**
 * The lessons of this site that come before one, and that the reader has not done.
 * @type {(item: SiteItem, all: SiteItem[]) => SiteItem[]}
 */
const missingBefore = ({prerequisites}, all) => all.filter(other => prerequisites.includes(other.id) && !isDone(other));

/**
 * @param {SiteItem | undefined} next
 * @param {SiteItem[]} all
 */
function drawBegin(next, all) {
  if (!next) return h('p', {class: 'good'}, `${SIGNS.YES.glyph} You have done all lessons.`);
  const {id, title, file, minutes} = next;
  const done = all.filter(isDone).length;
  return [
    h('a', {id: 'start', href: file, 'aria-describedby': 'first'}, done || isBegun(next) ? 'Continue' : 'Start'),
    h('p', {id: 'first'}, h('b', {}, title),
      h('small', {class: 'dim'}, isBegun(next) ? `at card ${readerProgress.of(id).card + 1}` : `${minutes} min`, ' · ',
        done ? `${done} of ${all.length} done` : 'nothing to install')),
  ];
}

/**
 * @param {SitePath} path
 * @param {SiteItem | undefined} next
 * @param {SiteItem[]} all
 */
function drawPath({title, items}, next, all) {
  const done = items.filter(isDone).length;
  const minutes = items.reduce((sum, item) => sum + item.minutes, 0);
  return h('section', {style: {'--stations': items.length}},
    h('h2', {}, title, ' ', h('small', {class: 'dim'}, done ? `${done} of ${items.length} done` : count(items.length, 'lesson'), ` · ${minutes} min`)),
    // The line of the path already shows that its earlier lessons come first.
    h('ol', {}, items.map((item, i) => drawStation(item, i + 1, item === next, missingBefore(item, all).filter(other => !items.slice(0, i).includes(other))))));
}

/**
 * @param {SiteItem} item
 * @param {number} number in its path
 * @param {boolean} isNext
 * @param {SiteItem[]} missing
 */
function drawStation(item, number, isNext, missing) {
  const {id, title, file, minutes, concepts} = item;
  const [state, sign, words] = isDone(item) ? ['done', SIGNS.YES, ['done', scoreText(readerProgress.of(id))].filter(Boolean).join(' · ')]
    : isBegun(item) ? ['begun', SIGNS.OPEN, `at card ${readerProgress.of(id).card + 1}`] : ['', undefined, `${isNext ? 'next · ' : ''}${minutes} min`];
  const about = [`Concepts: ${concepts.join(', ')}`, ...missing.map(other => `After: ${other.title}`)].join('\n');
  return h('li', {class: state},
    h('a', {href: file, title: about, 'aria-current': isNext && 'step'},
      h('i', {'aria-hidden': 'true'}, (isNext ? SIGNS.NEXT : sign)?.glyph ?? number),
      h('span', {}, title), ' ',
      h('small', {class: isNext ? 'accent' : sign?.tone ?? 'dim'}, words), ' ',
      !state && missing.length > 0 && h('small', {class: 'dim after'}, `after “${missing[missing.length - 1].title}”`)),
    state && h('button', {class: 'bare accent', 'aria-label': `Retake ${title}`, title: 'Forgets your answers and moves in this lesson', onclick: () => readerProgress.retake(id).then(() => location.assign(file))}, 'Retake'));
}

/** @param {SitePath[]} paths */
async function drawSiteMap(paths) {
  const all = paths.flatMap(path => path.items);
  await readerProgress.read(all.map(item => item.id));
  const open = all.filter(item => !isDone(item));
  const next = open.find(isBegun) ?? open.find(item => !missingBefore(item, all).length) ?? open[0];
  applyTheme();
  render($('begin'), drawBegin(next, all), readerProgress.problem && h('p', {class: 'warn'}, readerProgress.problem));
  render($('lessons'), paths.map(path => drawPath(path, next, all)));
}

async function openSiteMap() {
  applyTheme();
  const [{paths, film}] = await unpack($('recording').textContent);
  await drawSiteMap(paths);
  // This event comes when the reader goes back to the page.
  addEventListener('pageshow', () => drawSiteMap(paths));
  if (film.length) new SiteFilm(film).start();
}

openSiteMap().catch(() => render($('begin'), 'This page is damaged, or this browser is older than 2023.'));
