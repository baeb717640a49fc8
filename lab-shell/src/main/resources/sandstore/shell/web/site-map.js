// SPDX-License-Identifier: Apache-2.0
// The first page of the site: all lessons, with the reader's progress.
/* global $, h, render, applyTheme, unpack, progressOf */

/** @typedef {{id: string, title: string, file: string, minutes: number, concepts: string[]}} SiteItem */

/** @param {SiteItem} item */
function drawSiteItem({id, title, file, minutes, concepts}) {
  const {card, done} = progressOf(id);
  return h('li', {}, h('a', {href: file}, title),
    h('span', {class: done ? 'good' : card ? 'warn' : 'dim'}, done ? '✔ done' : card ? `at card ${card + 1}` : `${minutes} min`),
    h('small', {class: 'dim'}, concepts.join(', ')));
}

async function drawSiteMap() {
  applyTheme();
  /** @type {{title: string, items: SiteItem[]}[][]} */
  const [sections] = await unpack($('recording').textContent);
  const open = sections.flatMap(section => section.items).filter(item => !progressOf(item.id).done);
  const begun = open.find(item => progressOf(item.id).card > 0);
  const next = begun ?? open[0];
  render($('lessons'),
    h('p', {}, next ? h('a', {id: 'start', href: next.file}, `${begun ? 'Continue' : 'Start'}: ${next.title}`) : 'You have done all lessons.'),
    sections.map(({title, items}) => h('section', {}, h('h2', {}, title), h('ol', {}, items.map(drawSiteItem)))));
}

// This event also comes when the reader goes back to the page.
addEventListener('pageshow', () => drawSiteMap().catch(() => render($('lessons'), 'This page is damaged, or this browser is older than 2023.')));
