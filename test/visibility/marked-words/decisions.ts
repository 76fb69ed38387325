// Scenes that type into every text field of proposals, votes and meetings. The charter decides who reads most of them.
import { charterNow } from '../../support/requests.ts';
import { kg } from '../../support/town-builders.ts';
import { newWord } from './marks.ts';
import type { MarkedTown } from './town.ts';

const RESOLUTION = { kind: 'resolution' };

/** Mira proposes, and Zara admits. Returns the proposal's id. */
async function proposes({ mira, zara, url, creates, does }: MarkedTown, measure: object = RESOLUTION) {
  const proposal = await creates(mira, 'POST /proposals', { measure, writtenAgainst: await charterNow(url) });
  await does(mira, `POST /proposals/${proposal}/submission`);
  await does(zara, `POST /proposals/${proposal}/admission`);
  return proposal;
}

export type Decided = Awaited<ReturnType<typeof decide>>;

/** @param material a new code, for the material that a protocol and two barriers then keep */
export async function decide(town: MarkedTown, material: string) {
  await town.writes(town.zara, 'POST /materials', { material });
  await protocol(town, material);
  await charter(town);
  await barriers(town, material);
  await paperVote(town);
  await veto(town);
  await objection(town);
  const resolution = await otherMeasures(town);
  const undecided = await proposes(town);
  return { resolution, undecided, ...(await meetings(town, undecided)) };
}

/** Only the text that is adopted comes into force: not the earlier ones, the debate, or a rival. */
async function protocol(town: MarkedTown, material: string): Promise<void> {
  const { zara, oren, iva, mira, marks, writes, creates, does } = town;
  const buyer = await creates(zara, 'POST /parties', { kind: 'external' });
  const materials = [material];
  const quotas = [{ party: buyer, quantity: kg(100), window: { days: 7 } }];
  const adoption = () => ({
    kind: 'adopt-protocol',
    protocol: material,
    origin: { protocol: material, textHash: '0'.repeat(64), address: `https://${newWord()}.example` },
    clauses: [
      { kind: 'untouchable', id: 'quota', materials, parties: 'all-external', quotas },
      { kind: 'reporting', id: 'yearly', materials, every: { days: 300 } },
    ],
  });
  const rival = await proposes(town, adoption());
  const proposal = await proposes(town, adoption());
  const path = `/proposals/${proposal}`;

  const comment = `${path}/comments/${await creates(iva, `POST ${path}/comments`)}`;
  await writes(iva, `PUT ${comment}`);
  await writes(zara, `POST ${comment}/hiding`);
  await writes(iva, `POST ${comment}/appeal`);
  await writes(oren, `POST ${comment}/appeal-decision`, { restore: true });
  const amendment = await creates(iva, `POST ${path}/amendments`, { against: 1, measure: adoption() });
  await writes(mira, `POST ${path}/amendments/${amendment}/rejection`);
  await writes(mira, `POST ${path}/revisions`, { measure: adoption() });
  await writes(mira, `POST ${path}/attachments`, { hash: await town.files(mira) });

  const { textRevision } = await town.reads(zara, path);
  await does(zara, `POST ${path}/freeze`, { textRevision });
  await town.passes({});
  await town.votes(proposal);
  await town.reaches(proposal, 'enacted');
  marks.inForce('ReviseProposal.title', 'ReviseProposal.prose', 'ReportingClause.report', 'RegisterParty.name');
  marks.inForce('StatedOrigin.community', 'StatedOrigin.address');
  const writtenAgainst = await charterNow(town.url);
  await writes(mira, `POST /proposals/${rival}/rebase`, { measure: adoption(), writtenAgainst });
}

async function charter(town: MarkedTown): Promise<void> {
  const { charterText: replaces } = await town.reads(town.zara, '/community');
  await town.adopts(
    await proposes(town, { kind: 'change-charter-text', replaces }),
    await proposes(town, { kind: 'rename-community' }),
  );
  town.marks.inForce('ChangeCharterText.text', 'RenameCommunity.name');
}

/** An emergency meeting raises one, and a guardian orders another. */
async function barriers(town: MarkedTown, material: string): Promise<void> {
  const { zara, goro, marks, writes, creates, does } = town;
  const against = async () => ({
    scope: { materials: [material], parties: [await creates(zara, 'POST /parties', { kind: 'external' })] },
    until: town.in({ days: 1 }),
  });
  const proposal = await proposes(town, { kind: 'raise-barrier', ...(await against()) });
  const meeting = `/sessions/${await creates(zara, 'POST /sessions', { kind: 'emergency', proposals: [proposal] })}`;
  await does(zara, `POST ${meeting}/opening`);
  for (const voter of town.voters) await does(voter, `PUT ${meeting}/presence`);
  await does(zara, `POST ${meeting}/votes`, { proposal });
  await town.passes({});
  await town.votes(proposal);
  await town.passes({ minutes: 1 });
  await town.reaches(proposal, 'enacted');
  await does(zara, `POST ${meeting}/close`);
  marks.inForce('DraftProposal.title', 'RaiseBarrier.reasons', 'RegisterParty.name');

  await writes(goro, 'POST /barriers', await against());
  marks.inForce('RegisterParty.name');
}

/** It is claimed, corrected and disputed. */
async function paperVote(town: MarkedTown): Promise<void> {
  const { zara, oren, mira, goro, kaito, arno, marks, writes, creates, does } = town;
  const proposal = await proposes(town);
  const path = `/proposals/${proposal}`;
  const station = `${path}/stations/hall`;
  /** The second person must enter the same as the first. */
  async function bothWrite(people: readonly (typeof zara)[], request: string, body: object): Promise<void> {
    const filled = marks.fill(request, body);
    for (const one of people) await does(one, request, filled);
  }
  await does(zara, `POST ${path}/freeze`);
  await town.passes({});
  await bothWrite([zara, oren], `PUT ${station}`, { officers: [goro.id, kaito.id] });
  for (const officer of [goro, kaito]) await does(officer, `PUT ${station}/voters/${town.chio.id}`, {});
  const late = await town.member('Late');
  await writes(late, `PUT ${path}/provisional-ballot`, { choice: 'no' });
  await town.votes(proposal);
  await town.passes({ days: 1 });
  for (const steward of [zara, oren])
    await writes(steward, `POST ${path}/claims/${late.id}/findings`, { finding: 'rejected' });
  await does(late, 'POST /membership/resignation');
  const scan = await town.files(zara);
  const batch = (choice: string) => ({ papers: [{ choice, papers: 1 }], scan });
  await bothWrite([goro, kaito], `PUT ${station}/batches/one`, batch('no'));
  await bothWrite([goro, kaito], `PUT ${station}/batches/one/correction`, batch('yes'));

  await town.reaches(proposal, 'contestable');
  const claim = { irregularity: 'miscount', affected: 1, remedy: 'recount', named: [kaito.id] };
  const dispute = `${path}/disputes/${await creates(mira, `POST ${path}/disputes`, claim)}`;
  await town.passes({});
  await writes(mira, `PUT ${dispute}`, { affected: 2 });
  await writes(kaito, `POST ${dispute}/answers`);
  await writes(kaito, `PUT ${dispute}/answers`);
  await writes(arno, `POST ${dispute}/opinions`, { finding: 'rejected' });
}

async function veto(town: MarkedTown): Promise<void> {
  const proposal = await proposes(town);
  await town.does(town.zara, `POST /proposals/${proposal}/freeze`);
  await town.passes({});
  await town.votes(proposal);
  await town.reaches(proposal, 'timelocked');
  await town.writes(town.goro, `POST /proposals/${proposal}/veto`, { ground: 'unlawful' });
}

/** While the charter allows objections, every vote waits for them. So it allows them only for this scene. */
async function objection(town: MarkedTown): Promise<void> {
  const { zara, oren, kaito, apollo, writes, creates, does } = town;
  await town.adopts(await proposes(town, { kind: 'change-rules', rules: { objections: { hours: 1 } } }));
  const proposal = await proposes(town, { kind: 'change-rules', rules: { objections: {} } });
  const path = `/proposals/${proposal}`;
  await does(zara, `POST ${path}/provisional-roll`);
  const id = await creates(kaito, `POST ${path}/objections`, { person: apollo.id, says: 'missing' });
  for (const steward of [zara, oren])
    await writes(steward, `POST ${path}/objections/${id}/findings`, { finding: 'rejected' });
  await town.passes({ hours: 1 });
  await town.adopts(proposal);
}

/** Returns a standing resolution. */
async function otherMeasures(town: MarkedTown): Promise<string> {
  const { zara, mira, marks, writes, creates, does } = town;
  const [standing, task] = [await proposes(town), await proposes(town, { ...RESOLUTION, once: true })];
  await town.adopts(
    standing,
    task,
    await proposes(town, { kind: 'register-party', partyKind: 'external' }),
    await proposes(town, { kind: 'mandate-rally', until: town.in({ days: 80 }) }),
  );
  marks.latest('RegisterPartyByVote.name').publicWhen.add('party');
  await writes(zara, `POST /resolutions/${task}/completion`);
  const options = ['one', 'other'].map((option) => ({ option, measure: RESOLUTION }));
  await proposes(town, { kind: 'choose-one', method: 'approval', options });

  await marks.keptPrivate(async () => {
    const idea = `/proposals/${await creates(mira, 'POST /proposals', { measure: RESOLUTION })}`;
    await does(mira, `POST ${idea}/submission`);
    await writes(zara, `POST ${idea}/inadmissibility`);
  });
  return standing;
}

async function meetings(town: MarkedTown, proposal: string) {
  const { zara, iva, mira, kaito, marks, writes, creates, does } = town;
  await writes(mira, 'POST /polls', { answers: [newWord(), newWord()] });
  const past = await creates(zara, 'POST /sessions/past', {
    heldOn: town.in({ days: -1 }).slice(0, 10),
    agreements: [{}],
  });
  await writes(zara, `PUT /sessions/${past}/title`);
  await writes(zara, `POST /sessions/${await creates(zara, 'POST /sessions')}/cancellation`);
  await writes(zara, 'POST /sessions', { beginsAt: town.in({ days: 80 }), items: [{}] });

  const expulsion = await marks.keptPrivate(() => proposes(town, { kind: 'expel-member', person: kaito.id }));
  const beginsAt = town.in({ days: 1 });
  const meeting = await creates(zara, 'POST /sessions', { beginsAt, items: [{}], repeats: 'monthly' });
  const path = `/sessions/${meeting}`;
  await writes(zara, `PUT ${path}/agenda`, { proposals: [expulsion, proposal], items: [{}] });
  await writes(mira, `POST ${path}/items`);
  await writes(mira, `POST ${path}/items/withdrawal`, { words: marks.latest('AddAgendaItem.words').word });
  await writes(zara, `POST ${path}/move`, { beginsAt: town.in({ minutes: 1 }) });
  await town.passes({ minutes: 1 });
  await does(zara, `POST ${path}/opening`);
  for (const one of [zara, iva, mira]) await does(one, `PUT ${path}/presence`);

  async function minutes(item: number): Promise<string> {
    await writes(zara, `POST ${path}/notes`, { item });
    const agreement = await creates(zara, `POST ${path}/agreements`, { item, who: mira.id });
    await writes(zara, `PUT ${path}/agreements/${agreement}`, {
      who: mira.id,
      due: town.in({ days: 80 }).slice(0, 10),
    });
    return agreement;
  }
  await marks.keptPrivate(() => minutes(1));
  const agreement = await minutes(2);
  await does(zara, `POST ${path}/close`);
  const { agenda } = await town.reads<{ agenda: { id: string }[] }>(zara, path);
  await writes(zara, `PUT ${path}/items/${agenda.at(-1)?.id}/wording`);
  await writes(iva, `POST ${path}/objections`);
  return { past, meeting, agreement };
}

/** New decisions refer to earlier ones, and must not quote them. */
export async function buildOn(town: MarkedTown, { resolution, undecided, past, meeting, agreement }: Decided) {
  const { zara, iva, marks, writes, creates, does } = town;
  await town.adopts(await proposes(town, { ...RESOLUTION, replaces: resolution }));
  const session = await creates(zara, 'POST /sessions', { proposals: [undecided] });
  const path = `/sessions/${session}`;
  await does(zara, `POST ${path}/opening`);
  for (const voter of town.voters) await does(voter, `PUT ${path}/presence`);
  const { revision } = await town.reads(zara, `/sessions/${past}/approval`);
  await does(iva, `POST /sessions/${past}/approval`, { approvedIn: session, revision });
  await writes(zara, `POST ${path}/agreements`, { replaces: { session: meeting, agreement } });
  await marks.keptPrivate(async () => {
    await writes(zara, `POST ${path}/notes`, { item: 1 });
    await writes(iva, `POST /proposals/${undecided}/comments`);
  });
  await does(zara, `POST ${path}/close`);
  await town.adopts(undecided);
}
