// A tab is offered once it has content, or while its page is open.
import { expect, test } from '@jest/globals';
import type { Viewer } from '#kernel';
import { OfferedTabs } from '#web/site/frame/offered-tabs.ts';
import { TABS, type ReadView } from '#web/site/frame/sections.ts';
import { withShortWaits } from '../../support/patience.ts';
import { VISITOR } from '../../support/visitor.ts';

const member: Viewer = { ...VISITOR, person: 'rosa', linked: true, member: true, roles: ['member'] };
const steward: Viewer = { ...member, roles: ['member', 'steward'] };

/** Views in which only the named tables have a row. */
const viewsWith =
  (filled: readonly string[]): ReadView =>
  async (view) => {
    const tables = Object.keys(view.tables).map((name) => [
      name,
      { get: () => undefined, list: () => ({ rows: filled.includes(name) ? [{}] : [] }) },
    ]);
    return Object.fromEntries(tables);
  };

const tabsOf = async (tabs: OfferedTabs, viewer: Viewer, section: string, path: string) =>
  (await tabs.list(viewer, path)).filter((tab) => TABS[tab].section === section);

test('in a new community, not even a steward is offered meetings, polls or decided proposals', async () => {
  const tabs = new OfferedTabs(viewsWith([]));
  for (const viewer of [member, steward])
    expect(await tabsOf(tabs, viewer, 'decisions', '/proposals')).toEqual(['open', 'rules', 'charter']);
});

test('the open page has its tab without content, but only for a reader who may open it', async () => {
  const tabs = new OfferedTabs(viewsWith([]));
  expect(await tabsOf(tabs, member, 'decisions', '/polls/new')).toEqual(['open', 'rules', 'polls', 'charter']);
  expect(await tabsOf(tabs, member, 'decisions', '/proposals')).not.toContain('polls');
  expect(await tabsOf(tabs, VISITOR, 'decisions', '/polls')).not.toContain('polls');
});

test('the first lot brings handovers and the books', async () => {
  const filled: string[] = [];
  const tabs = new OfferedTabs(viewsWith(filled));
  expect(await tabsOf(tabs, member, 'materials', '/lots')).toEqual(['stock']);
  filled.push('lot');
  expect(await tabsOf(tabs, member, 'materials', '/lots')).toEqual(['stock', 'handovers', 'books']);
});

test('a visitor is offered no tab that would refuse them', async () => {
  const tabs = new OfferedTabs(viewsWith(['lot', 'session', 'protocol', 'milestone']));
  const shutOut = { ...VISITOR, decisionsArePublic: false };
  expect(await tabsOf(tabs, shutOut, 'decisions', '/charter')).toEqual(['rules', 'charter']);
  expect(await tabsOf(tabs, shutOut, 'materials', '/lots')).toEqual([]);
});

test('a view that does not answer holds up no page, and its tab is offered', async () => {
  const tabs = new OfferedTabs(() => new Promise(() => undefined));
  expect(await withShortWaits(() => tabsOf(tabs, member, 'materials', '/lots'))).toContain('books');
});
