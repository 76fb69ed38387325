// When a removed file is gone for readers, and when an erasure deletes a file.
import { expect, test } from '@jest/globals';
import { fileUsesView } from '#defence/defence-log';
import { readDataSchemas } from '#reference/data-schemas.ts';
import { given, type Past } from '../../support/given.ts';

const hash = 'scan';
const kaiUploads: Past = { type: 'EvidenceFiled', data: { hash, by: 'kai' } };
const leaUploads: Past = { type: 'EvidenceFiledAgain', data: { hash, by: 'lea' } };
const attaches = (actor: string, proposal = actor): Past => ({
  type: 'AttachmentAdded',
  data: { proposal, attachment: 'id', hash },
  actor,
});
const removes = (proposal: string): Past => ({ type: 'AttachmentRemoved', data: { proposal, attachment: 'id' } });
const voteIsCalled = (proposal: string): Past => ({ type: 'ProposalFrozen', data: { proposal } });
const happens = (type: string): Past => ({ type, data: { proposal: 'kai' } });
const reports = (actor: string): Past => ({ type: 'SabotageReported', data: { evidence: [hash] }, actor });
const isErased = (person: string): Past => ({ type: 'PersonErased', data: { person } });
const inFormat = (format: number): Past => ({ type: 'FormatNoticed', data: { format } });
const kaiRegrets = [attaches('kai'), removes('kai')];

test.each([
  ['open', 'nothing has happened to it', []],
  ['removed', 'it was taken off its only proposal', kaiRegrets],
  ['removed', 'a vote was called only after that', [...kaiRegrets, voteIsCalled('kai')]],
  ['open', 'a vote was called on a text that had it', [attaches('kai'), voteIsCalled('kai'), removes('kai')]],
  ['open', 'the council voted on it at its table', [attaches('kai'), happens('CouncilVoteRecorded'), removes('kai')]],
  ['removed', 'its proposal was withdrawn', [attaches('kai'), happens('ProposalWithdrawn')]],
  ['open', 'that came after the vote was called', [attaches('kai'), voteIsCalled('kai'), happens('ProposalWithdrawn')]],
  ['open', 'its idea has expired', [attaches('kai'), happens('ProposalExpired')]],
  ['abandoned', 'its uploader is then erased', [attaches('kai'), happens('ProposalExpired'), isErased('kai')]],
  ['open', 'another proposal still has it', [attaches('lea'), ...kaiRegrets]],
  ['open', 'somebody attaches and removes what a report cites', [reports('kai'), attaches('lea'), removes('lea')]],
  ['open', 'its uploader attaches it again', [...kaiRegrets, attaches('kai', 'another')]],
  ['removed', 'somebody else attaches its hash afterwards', [...kaiRegrets, attaches('lea'), voteIsCalled('lea')]],
  ['removed', 'somebody else cites its hash afterwards', [...kaiRegrets, reports('lea')]],
  ['open', 'somebody who has it too cites it afterwards', [...kaiRegrets, leaUploads, reports('lea')]],
  ['abandoned', 'it was never used, and its uploader is erased', [isErased('kai')]],
  ['abandoned', 'it was removed, and its uploader is erased', [...kaiRegrets, isErased('kai')]],
  ['abandoned', 'it is removed after its uploader’s erasure', [attaches('kai'), isErased('kai'), removes('kai')]],
  ['open', 'it is still attached at its uploader’s erasure', [attaches('kai'), isErased('kai')]],
  ['open', 'a report cites it at its uploader’s erasure', [reports('kai'), isErased('kai')]],
  ['removed', 'only one of its two uploaders is erased', [leaUploads, ...kaiRegrets, isErased('kai')]],
  ['abandoned', 'both of its uploaders are erased', [leaUploads, isErased('kai'), isErased('lea')]],
  ['open', 'it was cited before later uploads were recorded', [inFormat(9), isErased('kai'), reports('lea')]],
  ['removed', 'its hash is cited after the upgrade', [inFormat(9), ...kaiRegrets, inFormat(10), reports('lea')]],
] as const)('a file is %s if %s', (state, _, events) => {
  given(fileUsesView, kaiUploads, ...events).thenRow('file', hash, { state });
});

test('every event that can cite a file keeps it from being deleted', () => {
  const citing = Object.entries(readDataSchemas().events).filter(([, schema]) =>
    /"(evidence|scan)":|EventArrival"/.test(JSON.stringify(schema)),
  );
  expect(citing.length).toBeGreaterThan(10);
  const data = { evidence: [hash], scan: hash, arrival: { evidence: [hash] } };
  for (const [type] of citing)
    given(fileUsesView, kaiUploads, { type, data }, isErased('kai')).thenRow('file', hash, { state: 'open' });
});
