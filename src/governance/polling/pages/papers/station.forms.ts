// Forms on which stewards name a polling station's officers, and an officer or steward ends the count.
import { ArrayMaxSize, ArrayMinSize, IsArray, IsUUID } from 'class-validator';
import { CloseCanvass, OpenStation } from '#governance/commands';
import { isAbout, type ProposalRow } from '#governance';
import { contentHash } from '#kernel';
import { IsText } from '#validation';
import { commandForm } from '#web/command-form/command-form.ts';
import { theProposal } from '#governance/proposals/pages/subjects.ts';
import { codeOf } from '#web/kit/code.ts';
import type { Visit } from '#web/visit.ts';
import { findPeople } from '#web/kit/members.ts';
import { stationsPath, theStation } from './station.ts';

/** Members who can sign in, except the reader, arbiters, the proposer and anybody the proposal is about. */
const possibleOfficers = (visit: Visit, search: string | undefined, { row }: { readonly row: ProposalRow }) =>
  findPeople(
    visit,
    search,
    ({ key, status, onPaper, roles }) =>
      status === 'member' &&
      !onPaper &&
      !(roles as readonly string[]).includes('arbiter') &&
      ![visit.viewer.person, row.proposer].includes(key) &&
      !isAbout(row, { person: key, parties: [] }),
  );

/**
 * Derives a station's code from its name, so that two stewards who type the same name mean the same station. Names in
 * non-Latin scripts are hashed to keep them distinct.
 */
const codeFor = (name: string): string =>
  /[^\p{Script=Latin}\P{L}]/u.test(name) || codeOf(name) === '' ? contentHash(name).slice(-8) : codeOf(name);

class NewStation {
  @IsUUID()
  readonly proposal!: string;

  @IsText(200)
  readonly name!: string;

  @IsArray()
  @ArrayMinSize(2)
  @ArrayMaxSize(50)
  @IsUUID(undefined, { each: true })
  readonly officers!: readonly string[];
}

export const newStationForm = commandForm(NewStation, {
  path: 'proposals/:proposal/new-station',
  section: 'decisions',
  subject: theProposal,
  text: (words) => words.polling.stations.add,
  pickers: { officers: possibleOfficers },
  sample: () => ({ name: '-', officers: [] }),
  sends: (filled) => Object.assign(new OpenStation(), filled, { station: codeFor(filled.name) }),
  next: ({ proposal }) => stationsPath(proposal),
});

export const officersForm = commandForm(OpenStation, {
  path: 'proposals/:proposal/stations/:station/officers',
  section: 'decisions',
  subject: theStation,
  text: ({ polling: { stations } }) => ({ ...stations.add, title: stations.change }),
  pickers: { officers: possibleOfficers },
  saved: ({ station: { name, officers } }) => ({ name, officers }),
  next: ({ proposal }) => stationsPath(proposal),
});

export const closeCanvassForm = commandForm(CloseCanvass, {
  path: 'proposals/:proposal/canvass/closure',
  section: 'decisions',
  subject: theProposal,
  text: (words) => words.polling.stations.close,
});
