// The page that shares a protocol with other communities. Apart from the vote and its start, it is rendered from the exported file,
// so it reveals no more than that file.
import type { SharedProtocol } from '#chronicle/adoption';
import type { VoteLine } from '#web/pages/governance/proposals/rule-votes.ts';
import { VoteLines } from '#web/pages/governance/proposals/vote-lines.tsx';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { clauseInWords } from '#web/kit/clause.ts';
import { Field } from '#web/kit/form.tsx';
import { RollBarWithCounts } from '#web/kit/roll.tsx';
import { Section } from '#web/kit/section.tsx';
import { UserText } from '#web/kit/written.tsx';
import type { Visit } from '#web/visit.ts';
import { withFileNames } from './file-names.ts';
import { AdoptedFromNote } from './origin.tsx';

interface Props {
  readonly visit: Visit;
  readonly file: SharedProtocol;
  /** When it came into force. The file has only the day of its text. */
  readonly start: string;
  readonly votes: readonly VoteLine[];
}

function describeTimeInForce({ visit: { words, say }, file, start }: Props): string {
  const { until, endedAt } = file.record;
  const { protocols } = words.decisions;
  if (endedAt !== null) return words.adoption.share.wasInForce({ start, end: say.day(endedAt) });
  const since = protocols.since({ day: start });
  return until === null ? since : `${since}, ${protocols.until({ day: say.end.day(until) })}`;
}

function ProtocolEffectSection({ visit, file: { record, clauses } }: Props) {
  if (clauses.length === 0) return null;
  const { say, viewer } = visit;
  const words = visit.words.adoption.share;
  const { effect } = record;
  if (!effect)
    return (
      <p class="soft apart">
        {words.totalsPrivate} {viewer.member && <a href={`${visit.to('/charter')}#publicity`}>{words.makePublic}</a>}
      </p>
    );
  const { refused, parties, deniedOffers } = effect;
  return (
    <Section title={words.effect}>
      <p class="big">
        {refused + deniedOffers === 0 && words.noRefusals}
        {refused > 0 &&
          words.refused({
            count: refused,
            attempts: say.number(refused),
            partyCount: parties,
            parties: say.number(parties),
          })}{' '}
        {deniedOffers > 0 && words.deniedOffers({ count: deniedOffers, formatted: say.number(deniedOffers) })}
      </p>
    </Section>
  );
}

function HowToAdopt({ visit, file: { source } }: Props) {
  const words = visit.words.adoption.share;
  return (
    <Section title={words.adopt}>
      <p>{words.how({ page: visit.words.frame.tabs.rules, link: visit.words.adoption.title })}</p>
      <Field visit={visit} name="address" label={words.address} value={visit.to(source.address ?? '')} readOnly />
      <div class="acts">
        <ButtonLink href={visit.to(`/protocols/${source.protocol}/file`)} download>
          {words.download}
        </ButtonLink>
      </div>
    </Section>
  );
}

export function SharePage(props: Props) {
  const { visit, file, votes } = props;
  const adoption = votes[0]?.vote;
  const { protocols, nothingElse } = visit.words.decisions;
  const words = visit.words.adoption.share;
  const theirs = withFileNames(visit, file);
  return (
    <>
      <p class="when">
        {words.of({ community: file.source.community })} · {describeTimeInForce(props)}
      </p>
      <h1>
        <b>{file.title}</b>
      </h1>
      <UserText class="quote">{visit.words.people.said({ text: file.prose })}</UserText>
      <AdoptedFromNote visit={visit} origin={file.record.origin} />
      <div class="two">
        <div>
          <Section title={protocols.says}>
            {file.clauses.length === 0 && <p class="big">{nothingElse}</p>}
            {file.clauses.map((clause) => (
              <p class="big">{clauseInWords(theirs, clause)}</p>
            ))}
            {file.parties.some(({ name }) => name === undefined) && <p class="soft">{words.numbered}</p>}
          </Section>
          {adoption?.path && (
            <Section title={adoption.act === 'broughtBack' ? protocols.voteBack : protocols.vote}>
              {adoption.tally && <RollBarWithCounts visit={visit} vote={adoption.tally} />}
              <p>
                <VoteLines visit={visit} lines={votes} />
              </p>
            </Section>
          )}
          <ProtocolEffectSection {...props} />
        </div>
        <div>
          <HowToAdopt {...props} />
        </div>
      </div>
    </>
  );
}
