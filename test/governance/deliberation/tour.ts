// A tour of sponsoring, comments, amendments, attachments and taking a vote back.
import { randomUUID } from 'node:crypto';
import { expect } from '@jest/globals';
import { DECISION_READERS, MEMBERS, STEWARDS_AND_AUDITORS } from '../../tours/sight.ts';
import type { CastTour, WatchedTown } from '../../tours/tour.ts';

export const deliberation: CastTour = {
  sight: {
    ProposalFoundInadmissible: MEMBERS,
    ProposalSponsored: MEMBERS,
    ContributionEntered: MEMBERS,
    SponsorshipWithdrawn: MEMBERS,
    SponsorsReached: MEMBERS,
    CommentMade: DECISION_READERS,
    CommentEdited: DECISION_READERS,
    CommentWithdrawn: DECISION_READERS,
    CommentHidden: DECISION_READERS,
    HidingAppealed: { ...STEWARDS_AND_AUDITORS, persons: ['author'] },
    HidingUpheld: DECISION_READERS,
    CommentRestored: DECISION_READERS,
    AmendmentProposed: DECISION_READERS,
    AmendmentWithdrawn: DECISION_READERS,
    AmendmentRejected: DECISION_READERS,
    AttachmentAdded: MEMBERS,
    AttachmentRemoved: MEMBERS,
  },

  async walk(town) {
    const proposal = await town.drafted('Ferns', undefined, town.oren);
    await sponsoring(town, `/proposals/${proposal}`);
    await town.expectState(proposal, 'deliberation');
    await comments(town, `/proposals/${proposal}`);
    await amendments(town, `/proposals/${proposal}`);
    await attachments(town, `/proposals/${proposal}/attachments`);
    await town.does(town.oren, `POST /proposals/${proposal}/withdrawal`);

    const mistyped = await town.frozen('Frens');
    await town.passes({});
    await town.refuses('NotTheProposer', town.oren, `POST /proposals/${mistyped}/correction`, {});
    const copy = await town.makes(town.mira, `POST /proposals/${mistyped}/correction`, {});
    await town.readsAll(town.iva, `/proposals/${mistyped}`, `/proposals/${copy}`);
  },
};

/** A steward finds the proposal inadmissible, and its sponsors get it admitted anyway. */
async function sponsoring(
  { zara, oren, iva, mira, merle, does, refuses, readsAll }: WatchedTown,
  path: string,
): Promise<void> {
  await does(oren, `POST ${path}/submission`);
  await refuses('StewardRequired', mira, `POST ${path}/inadmissibility`, { reason: 'No.' });
  await refuses('NoSponsorship', mira, `DELETE ${path}/sponsorship`);
  await does(mira, `PUT ${path}/sponsorship`);
  await readsAll(oren, `${path}/sponsors`);
  await refuses('MembersOnly', merle, `GET ${path}/sponsors`);
  await refuses('SponsoredAlready', mira, `PUT ${path}/sponsorship`);
  await refuses('OwnProposal', oren, `PUT ${path}/sponsorship`);
  await does(zara, `POST ${path}/inadmissibility`, { reason: 'It was decided last year.' });
  await does(mira, `DELETE ${path}/sponsorship`);
  await readsAll(iva, path);
  await refuses('WrongPhase', zara, `POST ${path}/admission`);
  for (const sponsor of [mira, iva]) await does(sponsor, `PUT ${path}/sponsorship`);
}

async function comments(town: WatchedTown, path: string): Promise<void> {
  const { zara, oren, iva, mira, merle, anybody, does, makes, refuses, readsAll, personal } = town;
  const text = personal('Half of this is nonsense.');
  const statement = personal('It was said with love.');
  await refuses('MembersOnly', merle, `POST ${path}/comments`, { text: 'Ours.' });
  const id = await makes(mira, `POST ${path}/comments`, { text });
  const comment = `${path}/comments/${id}`;
  await refuses('NoSuchComment', iva, `POST ${path}/comments`, { text: 'Why?', replyTo: randomUUID() });
  await does(iva, `POST ${path}/comments`, { text: 'Why?', replyTo: id });
  await does(mira, `PUT ${comment}`, { text: personal('A third of this is nonsense.') });
  await refuses('NotTheAuthor', iva, `PUT ${comment}`, { text: 'Mine.' });

  await refuses('NotImpartial', oren, `POST ${comment}/hiding`, { reason: 'Mine.' });
  await refuses('CommentNotHidden', mira, `POST ${comment}/appeal`, { statement });
  await does(zara, `POST ${comment}/hiding`, { reason: 'Not kind.' });
  await does(mira, `POST ${comment}/appeal`, { statement });
  await readsAll(zara, `${path}/comments`, comment);
  expect(await town.reads(iva, '/my-page')).toMatchObject({ waiting: { appeals: [{ comment: id }] } });
  await refuses('NotImpartial', zara, `POST ${comment}/appeal-decision`, { restore: true, reason: 'Heard.' });
  await does(iva, `POST ${comment}/appeal-decision`, { restore: true, reason: 'Heard.' });
  await refuses('RestoredOnAppeal', zara, `POST ${comment}/hiding`, { reason: 'Again.' });
  await readsAll(anybody, `${path}/comments?limit=1`, comment);
  await does(mira, `DELETE ${comment}`);
  await refuses('CommentIsWithdrawn', mira, `DELETE ${comment}`);

  const hidden = `${path}/comments/${await makes(mira, `POST ${path}/comments`, { text })}`;
  await does(zara, `POST ${hidden}/hiding`, { reason: 'Not kind.' });
  await does(mira, `POST ${hidden}/appeal`, { statement });
  await does(iva, `POST ${hidden}/appeal-decision`, { restore: false, reason: 'Heard.' });
}

async function amendments(town: WatchedTown, path: string): Promise<void> {
  const { oren, iva, mira, does, makes, refuses, refusesEach, readsAll } = town;
  const amended = { against: 1, title: 'More ferns', prose: 'As told.', measure: { kind: 'resolution' } };
  const amend = async () => `${path}/amendments/${await makes(iva, `POST ${path}/amendments`, amended)}`;
  await refuses('OwnProposal', oren, `POST ${path}/amendments`, amended);
  await refusesEach(iva, `POST ${path}/amendments`, {
    AmendmentOutdated: { ...amended, against: 2 },
    TextUnchanged: { ...amended, title: 'Ferns' },
  });
  await does(iva, `DELETE ${await amend()}`);

  const better = await amend();
  const worse = await amend();
  await refuses('NotTheAmender', mira, `DELETE ${worse}`);
  await refuses('NotTheProposer', iva, `POST ${better}/acceptance`);
  await does(oren, `POST ${worse}/rejection`, { reason: town.personal('Ferns are for another year.') });
  await refuses('AmendmentSettled', iva, `DELETE ${worse}`);
  expect(await town.reads(oren, '/my-page')).toMatchObject({ waiting: { amendments: [{ title: amended.title }] } });
  await does(oren, `POST ${better}/acceptance`);
  await readsAll(oren, `${path}/amendments`, better, `${path}/revisions`);
  await refuses('AmendmentOutdated', oren, `POST ${better}/acceptance`);
  await refuses('NoSuchAmendment', oren, `POST ${path}/amendments/${randomUUID()}/acceptance`);
}

async function attachments(town: WatchedTown, path: string): Promise<void> {
  const { oren, iva, anke, merle, does, refuses, refusesEach, readsAll } = town;
  const { hash } = (await town.uploads(oren, '/evidence', 'text/plain', 'Ferns: £850')).body;
  const file = { hash, name: town.personal('Quote from the nursery.txt') };
  await refuses('NotTheProposer', iva, `POST ${path}`, file);
  await does(oren, `POST ${path}`, file);
  await refusesEach(oren, `POST ${path}`, {
    AttachedAlready: file,
    EvidenceNotFiled: { ...file, hash: '0'.repeat(64) },
  });
  await refuses('MembersOnly', merle, `GET ${path}`);
  const { rows } = await town.reads<{ rows: [{ key: string }] }>(iva, path);
  const attachment = `${path}/${rows[0].key}`;
  await readsAll(iva, path, attachment);
  await refuses('NotFound', merle, `GET ${attachment}`);
  await does(oren, `DELETE ${attachment}`);
  await refuses('EvidenceIsRemoved', iva, `GET ${attachment}`);
  await readsAll(anke, attachment);
  await refuses('NoSuchAttachment', oren, `DELETE ${attachment}`);
}
