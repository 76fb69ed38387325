// Previews who would judge a case, for somebody who is about to open one.
import { Injectable } from '@nestjs/common';
import { charter, CHARTER_STREAM, type CommunityTables, type LoadNow } from '#community';
import { panelSizeFor, type Bench } from '#governance';
import { after, type Instant } from '#kernel';
import { CommandExecutor } from '#runtime';
import {
  findEligibleJudges,
  listArbitersAndStewards,
  listPeopleWithConflictOfInterest,
  ruleForCases,
} from './bench.ts';
import { loadCaseMatter, type Matter, type NamedSubject } from './matter.ts';

export interface CaseOutlook {
  readonly matter: Matter;
  readonly office: Bench;
  /** How many judges would be drawn; 0 if every office holder is disqualified. */
  readonly judges: number;
  readonly until: Instant;
}

@Injectable()
export class CaseOutlooks {
  constructor(private readonly executor: CommandExecutor) {}

  /** Returns undefined if the subject does not exist. */
  preview(named: NamedSubject, opener: string, people: CommunityTables, now: Instant): CaseOutlook | undefined {
    const load: LoadNow = (fold, stream) => this.executor.folds.load(fold, stream).state;
    const [matter, ours] = [loadCaseMatter(named, load), load(charter, CHARTER_STREAM)];
    if (!matter || ours.status === 'absent') return undefined;
    const barred = [opener, ...matter.acted, ...listPeopleWithConflictOfInterest(matter.parties, load, now)];
    const { office, candidates } = findEligibleJudges(listArbitersAndStewards(people), barred);
    const { arbiters, ruling } = ruleForCases(ours.rules.disputes);
    const judges = Math.min(candidates.length, panelSizeFor(arbiters, candidates.length));
    return { matter, office, judges, until: after(now, ruling) };
  }
}
