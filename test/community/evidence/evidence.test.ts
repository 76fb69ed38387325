// Who may file evidence, and what a filing records.
import { createHash } from 'node:crypto';
import { describe, expect, test } from '@jest/globals';
import { evidenceDecider, evidenceDeletionDecider, canStripMetadata, membership } from '#community';
import { folded, given } from '../../support/given.ts';

const sha256 = (content: Uint8Array): string => createHash('sha256').update(content).digest('hex');

describe('a filing', () => {
  const member = {
    membership: folded(membership, {
      type: 'MemberAdmitted',
      data: { person: 'zara', roles: ['member'], as: 'admitted' },
    }),
  };
  const file = { hash: sha256(Buffer.from('a')), size: 1, mediaType: 'image/png' };
  const filed = { type: 'EvidenceFiled', data: { ...file, by: 'someone' } } as const;
  const filedAgain = { type: 'EvidenceFiledAgain', data: { hash: file.hash, by: 'another' } } as const;

  test('needs a member, non-empty content and an accepted type, and happens once for each person', () => {
    given(evidenceDecider, member).when('FileEvidence', file).then(filed);
    given(evidenceDecider, { membership: membership.initial })
      .when('FileEvidence', file)
      .thenRefused('MayNotFileEvidence');
    const applicant = {
      membership: folded(membership, { type: 'MembershipApplied', data: { person: 'apollo', invitation: 'i' } }),
    };
    given(evidenceDecider, applicant).when('FileEvidence', file).thenRefused('MayNotFileEvidence');
    given(evidenceDecider, member)
      .when('FileEvidence', { ...file, size: 0 })
      .thenRefused('EvidenceEmpty');
    given(evidenceDecider, member)
      .when('FileEvidence', { ...file, mediaType: 'photo' })
      .thenRefused('MediaTypeNotTaken', { mediaType: 'photo' });
    given(evidenceDecider, member, filed)
      .when('FileEvidence', file)
      .thenRefused('EvidenceAlreadyFiled', { hash: file.hash });
    given(evidenceDecider, member, filed).when('FileEvidence', file, { actor: 'another' }).then(filedAgain);
  });

  test('is deleted once and for good, unless somebody has uploaded the file since it was found unused', () => {
    const deletion = { hash: file.hash, unusedAt: 1 };
    const deleted = { type: 'EvidenceDeleted', data: { hash: file.hash } } as const;
    given(evidenceDeletionDecider, {}, filed).when('DeleteEvidence', deletion).then(deleted);
    given(evidenceDeletionDecider, {}, filed, filedAgain).when('DeleteEvidence', deletion).thenNothing();
    given(evidenceDeletionDecider, {}, filed, deleted).when('DeleteEvidence', deletion).thenNothing();
    given(evidenceDecider, member, filed, deleted).when('FileEvidence', file).thenRefused('EvidenceIsDeleted');
  });

  test('is shown as a picture only if every browser can display it and it cannot run code', () => {
    expect(
      ['image/jpeg', 'image/heic', 'image/tiff', 'image/svg+xml', 'video/mp4'].filter((mediaType) =>
        canStripMetadata({ mediaType, size: 1 }),
      ),
    ).toEqual(['image/jpeg']);
  });
});
