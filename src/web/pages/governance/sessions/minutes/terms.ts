// Gives minutes the pages' sentences for what each vote was on, as they read when it was called.
import { Injectable } from '@nestjs/common';
import type { FastifyRequest } from 'fastify';
import { describeMajority } from '#web/pages/community/charter/sentences.ts';
import { instantOf } from '#kernel';
import type { Language } from '#messages';
import type { Visit } from '#web/visit.ts';
import { Visits } from '#web/visits.ts';
import { describeMeasureEffects, noteEmergencyLimit } from '../../proposals/effect.ts';
import { protocolStatusView } from '#governance/protocol-status/protocol-status.view.ts';
import { TermsWriter } from '#governance/sessions/documents.service.ts';
import type { Minutes } from '#governance/sessions/minutes/document.ts';
import { listResults } from '#governance/sessions/minutes/votes.ts';
import type { Certificate } from '#governance/proposal-state/certificate.ts';
import { describeMajorityNeeded, type TermsOfVotes, type VoteTerms } from '#governance/sessions/paper/annex.ts';
import { withNames } from '#governance/sessions/paper/results.ts';
import { voiceOf } from './lines.tsx';

export const describeNeeded = (visit: Visit, certificate: Certificate): string =>
  describeMajorityNeeded(voiceOf(visit).words, certificate, describeMajority(visit, certificate.rule));

export async function describeTermsOfVotes(visit: Visit, { votes, text }: Minutes): Promise<TermsOfVotes> {
  const terms: Record<string, VoteTerms> = {};
  for (const vote of votes)
    for (const { position, certificate } of listResults(vote)) {
      const then = await visit.asItWasAt(vote.span[0]);
      const row = (await visit.atPosition(position).read(protocolStatusView)).proposal.get(vote.proposal);
      const { measure } = withNames(voiceOf(visit), vote.wording);
      terms[position] = {
        effects: [
          ...describeMeasureEffects(then, measure, await then.read(protocolStatusView), row),
          ...(row && text.edition >= 4 ? noteEmergencyLimit(then, row) : []),
        ],
        majority: describeMajority(then, certificate.rule),
      };
    }
  return terms;
}

@Injectable()
export class PageTermsWriter extends TermsWriter {
  constructor(private readonly visits: Visits) {
    super();
  }

  async describe(request: FastifyRequest, position: number, language: Language, minutes: Minutes) {
    // The time does not matter, since no sentence depends on it.
    const visit = await this.visits.beginForApiRoute(request, position, instantOf(0));
    return describeTermsOfVotes(visit.inLanguage(language), minutes);
  }
}
