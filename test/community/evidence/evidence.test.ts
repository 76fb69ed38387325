// Who may file evidence, and what a filing records.
import { createHash } from 'node:crypto';
import { describe, expect, test } from '@jest/globals';
import { evidenceDecider, canStripMetadata, membership } from '#community';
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

  test('needs a member, non-empty content and an accepted type, and happens once', () => {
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
      .when('FileEvidence', file, { actor: 'another' })
      .thenRefused('EvidenceAlreadyFiled', { hash: file.hash });
  });

  test('is shown as a picture only if every browser can display it and it cannot run code', () => {
    expect(
      ['image/jpeg', 'image/heic', 'image/tiff', 'image/svg+xml', 'video/mp4'].filter((mediaType) =>
        canStripMetadata({ mediaType, size: 1 }),
      ),
    ).toEqual(['image/jpeg']);
  });
});
