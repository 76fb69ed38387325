// Works out which tabs a reader is offered: those that have content, or where they can start something.
import type { Viewer } from '#kernel';
import { TAB_NAMES, tabOfPath, TABS, type ReadView, type Tab } from './sections.ts';

export class OfferedTabs {
  /** A tab stays once it has had content, so its views are not read again. */
  private readonly filled = new Set<Tab>();

  constructor(private readonly read: ReadView) {}

  /** A section that is not open only needs its first tab, so no view is read for its others. */
  async list(viewer: Viewer, path: string): Promise<Tab[]> {
    const current = tabOfPath(path);
    const offered: Tab[] = [];
    for (const tab of TAB_NAMES) {
      const { section, isFor, content, starters = [] } = TABS[tab];
      if (isFor && !isFor(viewer)) continue;
      const isUsable = !content || this.filled.has(tab) || starters.some((role) => viewer.roles.includes(role));
      const isNeeded =
        (current && TABS[current].section === section) || !offered.some((one) => TABS[one].section === section);
      if (isUsable || (isNeeded && (await this.hasContent(tab)))) offered.push(tab);
    }
    return offered;
  }

  private async hasContent(tab: Tab): Promise<boolean> {
    const { content = [] } = TABS[tab];
    // A view that is being rebuilt must not break every page. Its tab is offered, and that page explains the wait.
    const found = await Promise.all(content.map((has) => has(this.read))).catch(() => undefined);
    if (found?.includes(true)) this.filled.add(tab);
    return found?.includes(true) ?? true;
  }
}
