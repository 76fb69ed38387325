// Works out which tabs a reader is offered: those that have content, and that of the open page.
import { setTimeout as sleep } from 'node:timers/promises';
import { patience, type Viewer } from '#kernel';
import type { Tab } from '#web/pages.ts';
import { TAB_NAMES, tabOfPath, TABS, type ReadView } from './sections.ts';

/** Enough for a view that is nearly up to date. One that is being built must not hold up unrelated pages. */
const PATIENCE_MS = 300;

export class OfferedTabs {
  /** A tab stays once it has had content, so its views are not read again. */
  private readonly filled = new Set<Tab>();

  constructor(private readonly read: ReadView) {}

  async list(viewer: Viewer, path: string): Promise<Tab[]> {
    const allowed = TAB_NAMES.filter((tab) => TABS[tab].isFor?.(viewer) ?? true);
    const current = tabOfPath(path);
    const isUsable = (tab: Tab): boolean => tab === current || !TABS[tab].content || this.filled.has(tab);
    // A section that is not open only needs its first tab, so no view is read for the ones after that.
    const isNeeded = (tab: Tab, i: number): boolean => {
      const isSibling = (other: Tab | undefined) => other && TABS[other].section === TABS[tab].section;
      return isSibling(current) || !allowed.slice(0, i).some((other) => isSibling(other) && isUsable(other));
    };
    const offered = await Promise.all(
      allowed.map(async (tab, i) => isUsable(tab) || (isNeeded(tab, i) && this.mayHaveContent(tab))),
    );
    return allowed.filter((_, i) => offered[i]);
  }

  /** If a view cannot answer, the tab is offered, and its own page explains the wait. */
  private async mayHaveContent(tab: Tab): Promise<boolean> {
    const { content = [] } = TABS[tab];
    const check = async (): Promise<boolean> => {
      const found = await Promise.all(content.map((has) => has(this.read)));
      if (found.includes(true)) this.filled.add(tab);
      return this.filled.has(tab);
    };
    return Promise.race([check().catch(() => true), sleep(patience(PATIENCE_MS), true, { ref: false })]);
  }
}
