// What a case file says of its material: the chain of custody, and who entered each figure.
import { materialCustodyView, type Span } from '#custody';
import type { CustodyChains } from '#custody/custody-chain/custody-chain.service.ts';
import type { Disclosure, Selection, Wording } from '#history/case-files';
import { describeSpan } from '#web/pages/custody/custody-chain/wording.ts';
import type { Visit } from '#web/visit.ts';
import {
  describeFigure,
  listEventsOfHandover,
  listFiguresOfHandover,
  listFiguresOfLot,
  type Figure,
} from './figures.ts';

export interface CustodyOfFile {
  readonly spans: readonly Span[];
  readonly figures: readonly Figure[];
  /** The handover, if the file is of a dispute about one. */
  readonly disputed: string | undefined;
}

/** As on a dispute's page, only members get the chain. An outsider gets the figures of their own handover. */
export async function readCustodyOfFile(
  reader: Visit,
  { findings, entries, stated }: Selection,
  chains: CustodyChains,
): Promise<CustodyOfFile> {
  const { transfer } = findings.handover ?? {};
  const events = transfer === undefined ? [] : listEventsOfHandover(entries, transfer);
  const ofHandover = await listFiguresOfHandover(reader, events);
  const custody = await reader.read(materialCustodyView);
  const lot = transfer === undefined ? findings.lot?.lot : custody.transfer.get(transfer)?.lot;
  const disputed = findings.rulings?.length ? transfer : undefined;
  if (lot === undefined || stated.view !== 'member') return { spans: [], figures: ofHandover, disputed };
  return {
    spans: await chains.read(lot, reader.position, reader.viewer),
    figures: [...(await listFiguresOfLot(reader, lot, events[0]?.position)), ...ofHandover],
    disputed,
  };
}

/** Adds the holders and the figures' authors, whom a member finds named on the lot's pages. */
export function withPeopleInCustody(reader: Visit, disclosed: Disclosure, custody: CustodyOfFile): Disclosure {
  const people = [
    ...custody.spans.flatMap(({ custodian, owner }) => [custodian, owner]),
    ...custody.figures.flatMap(({ by, correctedBy }) => [by, ...correctedBy]),
  ].flatMap((person) => {
    const name = reader.people.person.get(person) && reader.nameOf(person);
    return name === undefined ? [] : [[person, name] as const];
  });
  return { ...disclosed, people: { ...disclosed.people, ...Object.fromEntries(people) } };
}

export function describeCustody(
  visit: Visit,
  { spans, figures, disputed }: CustodyOfFile,
  timeAt: (position: number) => number,
): Pick<Wording, 'chain' | 'figures'> {
  // The file is passed on, so it calls nobody "you" or "all of us".
  const onPaper = visit.asVisitor().withFullDates();
  const chain = spans.map((span) => {
    const { beginning, finding, sequel } = describeSpan(onPaper, span, disputed);
    const holder = visit.words.caseFiles.account.heldBy({ holder: visit.name(span.custodian) });
    return [holder, beginning, finding, sequel].filter(Boolean).join(' ');
  });
  return {
    ...(chain.length > 0 && { chain }),
    ...(figures.length > 0 && { figures: figures.map((one) => describeFigure(visit, one, timeAt(one.position))) }),
  };
}
