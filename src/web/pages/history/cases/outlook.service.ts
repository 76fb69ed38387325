// Previews a case for somebody who is about to open one: its parties, and who would judge it.
import { Injectable } from '@nestjs/common';
import { charter, CHARTER_STREAM, isOurPartyInView, type LoadNow } from '#community';
import { broughtView, docketStream } from '#custody';
import { candidatesIn, planPanel, type Bench } from '#governance';
import { after, type Instant } from '#kernel';
import { CommandExecutor } from '#runtime';
import type { Visit } from '#web/visit.ts';
import { listBarred, ruleForCases } from '#history/cases/bench.ts';
import { listFormerHolders } from '#history/cases/former-holders.ts';
import { casesView, findStanding, firstNamesFold, listLeftOutOfDraw } from '#history/cases';
import { loadCaseMatter, type Matter, type NamedSubject, type SubjectOrLoad } from '#history/cases/matter.ts';

export interface CaseOutlook {
  readonly matter: Matter;
  /** Empty if the reader may not open the case. */
  readonly parties: readonly string[];
  readonly office: Bench;
  /** How many judges would be drawn; 0 if everybody is involved. */
  readonly judges: number;
  readonly until: Instant;
  /** The names that the case must keep, if it is being reopened. */
  readonly firstNames: readonly string[] | null;
}

@Injectable()
export class CaseOutlooks {
  private readonly load: LoadNow = (fold, stream) => this.executor.folds.load(fold, stream).state;

  constructor(private readonly executor: CommandExecutor) {}

  findMatter(named: SubjectOrLoad): Matter | undefined {
    return loadCaseMatter(named, this.load);
  }

  /** Returns undefined if the subject does not exist. */
  async preview(visit: Visit, named: NamedSubject): Promise<CaseOutlook | undefined> {
    const { viewer, people, now } = visit;
    const whole = this.findMatter(named);
    const ours = this.load(charter, CHARTER_STREAM);
    if (!whole || ours.status === 'absent') return undefined;
    const bringer = (await visit.read(broughtView)).load.get(whole.subject)?.member;
    const standing = findStanding(viewer, { ...whole, bringer }, ours.community, isOurPartyInView(people));
    const { parties = [], isLoad } = standing ?? {};
    const matter = (isLoad && this.findMatter({ ...named, isLoad })) ?? whole;
    const firstNames = this.load(firstNamesFold, docketStream(matter));
    const barred = [viewer.person, ...listBarred(matter, parties, this.load, now)];
    const terms = {
      ...candidatesIn(people, matter.happenedAt),
      isBarred: (person: string) => barred.includes(person),
      steppedAside: listLeftOutOfDraw(await visit.read(casesView), matter.subject),
      lastResort: await listFormerHolders(matter, (view) => visit.read(view), this.load, now),
    };
    const { arbiters: panel, ruling } = ruleForCases(ours.rules.disputes);
    const { arbiters, seats: judges } = planPanel(terms, panel, firstNames ?? []);
    const office = arbiters.length > 0 ? 'arbiter' : 'steward';
    return { matter, parties, office, judges, until: after(now, ruling), firstNames };
  }
}
