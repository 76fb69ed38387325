// Previews who would judge a case, for somebody who is about to open one.
import { Injectable } from '@nestjs/common';
import { charter, CHARTER_STREAM, type CommunityTables, type LoadNow } from '#community';
import { candidatesIn, findUsualBench, type Bench } from '#governance';
import { after, type Instant } from '#kernel';
import { CommandExecutor } from '#runtime';
import { listPeopleWithConflictOfInterest, ruleForCases } from './bench.ts';
import { docketStream } from './case.events.ts';
import { firstNamesFold } from './case.ts';
import { loadCaseMatter, type Matter, type NamedSubject } from './matter.ts';

export interface CaseOutlook {
  readonly matter: Matter;
  readonly office: Bench;
  /** How many judges would be drawn; 0 if every office holder is disqualified. */
  readonly judges: number;
  readonly until: Instant;
  /** The names that the case must keep, if it is being reopened. */
  readonly firstNames: readonly string[] | null;
}

@Injectable()
export class CaseOutlooks {
  constructor(private readonly executor: CommandExecutor) {}

  /** Returns undefined if the subject does not exist. */
  preview(named: NamedSubject, opener: string, people: CommunityTables, now: Instant): CaseOutlook | undefined {
    const load: LoadNow = (fold, stream) => this.executor.folds.load(fold, stream).state;
    const matter = loadCaseMatter(named, load);
    const ours = load(charter, CHARTER_STREAM);
    if (!matter || ours.status === 'absent') return undefined;
    const barred = [opener, ...matter.acted, ...listPeopleWithConflictOfInterest(matter.parties, load, now)];
    const { arbiters, ruling } = ruleForCases(ours.rules.disputes);
    const isBarred = (person: string): boolean => barred.includes(person);
    const { office, seats: judges } = findUsualBench({ ...candidatesIn(people), isBarred }, arbiters);
    const firstNames = load(firstNamesFold, docketStream(matter.subject));
    return { matter, office, judges, until: after(now, ruling), firstNames };
  }
}
