// The forms on which stewards appoint a polling station's officers, and the form that ends the count of paper ballots.
import { ArrayMaxSize, ArrayMinSize, IsArray, IsUUID } from 'class-validator';
import { contentHash } from '#kernel';
import { IsText, PublicText } from '#validation';
import { commandForm } from '#web/command-form/command-form.ts';
import { loadProposalSubject } from '#web/pages/governance/proposals/subjects.ts';
import { slugify } from '#web/kit/slugify.ts';
import type { Visit } from '#web/visit.ts';
import { findPeople } from '#web/kit/members.ts';
import { CloseCanvass, OpenStation } from '#governance/paper-votes/paper-votes.commands.ts';
import { isInvolved } from '../../proposals/state.ts';
import type { ProposalRow } from '#governance/protocol-status/protocol-status.queries.ts';
import { stationsPath, loadStationSubject } from './station.ts';

/** Members who can sign in, except the reader, arbiters, the proposer and anybody the proposal is about. */
const findEligibleOfficers = (visit: Visit, search: string | undefined, { row }: { readonly row: ProposalRow }) =>
  findPeople(
    visit,
    search,
    ({ key, status, onPaper, roles }) =>
      status === 'member' &&
      !onPaper &&
      !roles.includes('arbiter') &&
      key !== visit.viewer.person &&
      !isInvolved(visit, row, key),
  );

/**
 * Derives a station's code from its name, so that two stewards who type the same name mean the same station. Names in
 * non-Latin scripts are hashed to keep them distinct.
 */
const stationCodeOf = (name: string): string =>
  /[^\p{Script=Latin}\P{L}]/u.test(name) || slugify(name) === '' ? contentHash(name).slice(-8) : slugify(name);

class NewStation {
  @IsUUID()
  readonly proposal!: string;

  @IsText(200)
  @PublicText('decision')
  readonly name!: string;

  @IsArray()
  @ArrayMinSize(2)
  @ArrayMaxSize(50)
  @IsUUID(undefined, { each: true })
  readonly officers!: readonly string[];
}

export const newStationForm = commandForm(NewStation, {
  path: 'proposals/:proposal/new-station',
  subject: loadProposalSubject,
  text: (words) => words.polling.stations.add,
  pickers: { officers: findEligibleOfficers },
  needsSignIn: 'counting',
  sample: () => ({ name: '-', officers: [] }),
  sends: (filled) => Object.assign(new OpenStation(), filled, { station: stationCodeOf(filled.name) }),
  next: ({ proposal }) => stationsPath(proposal),
});

export const officersForm = commandForm(OpenStation, {
  path: 'proposals/:proposal/stations/:station/officers',
  subject: loadStationSubject,
  text: ({ polling: { stations } }) => ({ ...stations.add, title: stations.change }),
  pickers: { officers: findEligibleOfficers },
  needsSignIn: 'counting',
  saved: ({ station: { name, officers } }) => ({ name, officers }),
  next: ({ proposal }) => stationsPath(proposal),
});

export const closeCanvassForm = commandForm(CloseCanvass, {
  path: 'proposals/:proposal/canvass/closure',
  subject: loadProposalSubject,
  text: (words) => words.polling.stations.close,
});
