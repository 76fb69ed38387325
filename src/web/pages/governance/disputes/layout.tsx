// The layout that disputes of votes and of material share, and its parts.
import { hasLeft } from '#community';
import type { ComponentChildren } from 'preact';
import { type Instant, readsCommunity } from '#kernel';
import { Corrected, CorrectLink, type Wording } from '#web/kit/corrected.tsx';
import { Field, ErrorSummary, PostForm, Radios } from '#web/kit/form.tsx';
import { Headline } from '#web/kit/headline.tsx';
import { Badge, ListItem } from '#web/kit/list.tsx';
import { Section } from '#web/kit/section.tsx';
import { UserText } from '#web/kit/written.tsx';
import type { Visit, Words } from '#web/visit.ts';
import type { Finding, JudgeRole } from '#governance/disputes/dispute.events.ts';

/** A dispute in a line: for lists, and for the top of its page. */
export interface DisputeSummary {
  readonly href: string;
  /** What is disputed. */
  readonly title: string;
  readonly state: keyof Words['disputes']['states'];
  /** Whether an upheld complaint has been acted on, if there is anything to do. */
  readonly remedy?: 'waits' | 'done' | undefined;
  /** The person or party that complained. Undefined if the reader may not know. */
  readonly by: string | undefined;
  readonly openedAt: Instant;
}

export const describeOpening = (visit: Visit, { by, openedAt }: DisputeSummary): string =>
  visit.words.disputes.opened({ party: by && visit.nameOf(by), day: visit.say.day(openedAt) });

export function DisputeListItem({ visit, dispute }: { readonly visit: Visit; readonly dispute: DisputeSummary }) {
  const { state, remedy } = dispute;
  const isDue = state === 'open' || remedy === 'waits';
  return (
    <ListItem title={dispute.title} href={visit.to(dispute.href)} detail={describeOpening(visit, dispute)}>
      <Badge tone={isDue ? 'due' : state === 'upheld' ? 'good' : undefined}>
        {visit.words.disputes.badges[remedy ?? state]}
      </Badge>
    </ListItem>
  );
}

interface LayoutProps {
  readonly visit: Visit;
  readonly dispute: DisputeSummary;
  readonly subject: { readonly href: string; readonly text: string } | undefined;
  /** The main button and the `More`. */
  readonly actions: ComponentChildren;
  /** What the ruling means, or what happens without one. */
  readonly outcome: ComponentChildren;
  /** What was said, and the forms to say more. */
  readonly children: ComponentChildren;
  /** The judges, and what the record shows. */
  readonly aside: ComponentChildren;
}

export function DisputeLayout({ visit, dispute, subject, actions, outcome, children, aside }: LayoutProps) {
  const { disputes: words, cases } = visit.words;
  const detail = (
    <>
      {describeOpening(visit, dispute)} {subject && <a href={visit.to(subject.href)}>{subject.text}</a>}
    </>
  );
  return (
    <>
      <Headline detail={detail} actions={actions}>
        {dispute.title}: <b>{words.states[dispute.state]}</b>.
      </Headline>
      <ErrorSummary
        visit={visit}
        labels={{
          statement: cases.statement.label,
          evidence: cases.statement.file,
          finding: words.opinion.finding,
          reasons: words.opinion.reasons,
        }}
      />
      <div class="two">
        <div>
          <Section class="dispute-outcome" title={dispute.state === 'open' ? words.next : words.outcome}>
            {outcome}
          </Section>
          {children}
        </div>
        <div>{aside}</div>
      </div>
    </>
  );
}

/** What somebody said. */
interface Said {
  /** Null if it was erased. */
  readonly text: string | null;
  /** How many ballots a complaint about a vote says were affected. */
  readonly affected?: number | null;
}

interface VoiceProps extends Said {
  readonly visit: Visit;
  readonly who: string;
  readonly at: Instant;
  readonly isComplaint?: boolean;
  readonly wordings?: readonly (Said & Wording)[];
  /** The path of the form that corrects it, if the reader can use that. */
  readonly correction?: string | false;
  readonly children?: ComponentChildren;
}

/** A complaint, an answer or a judge's opinion. */
export function Voice({ visit, who, at, isComplaint, wordings = [], correction, children, ...said }: VoiceProps) {
  const { disputes: words } = visit.words;
  const show = ({ text, affected = null }: Said) => (
    <>
      {text === null ? <p class="soft">{words.erased}</p> : <UserText>{text}</UserText>}
      {affected !== null && (
        <p class="soft">{words.affected({ count: affected, formatted: visit.say.number(affected) })}</p>
      )}
    </>
  );
  return (
    <article class={isComplaint ? 'dispute-voice complains' : 'dispute-voice'}>
      <h3>{who}</h3>
      <p class="soft">{visit.say.dayAndTime(at)}</p>
      {show(said)}
      {correction && <CorrectLink visit={visit} href={correction} />}
      <Corrected visit={visit} wordings={wordings} show={show} />
      {children}
    </article>
  );
}

interface VoicesProps {
  readonly visit: Visit;
  readonly isOpen: boolean;
  readonly named: readonly string[];
  /** The parties and named people who have given no statement. */
  readonly silent: readonly string[];
  readonly children: ComponentChildren;
}

export function VoicesSection({ visit, isOpen, named, silent, children }: VoicesProps) {
  const { voices } = visit.words.disputes;
  return (
    <Section title={voices.title}>
      {named.length > 0 && <p>{voices.names({ names: visit.say.list(named.map((one) => visit.name(one))) })}</p>}
      {children}
      {silent.map((party) => (
        <p class="soft dispute-note">{voices[isOpen ? 'awaited' : 'none']({ party: visit.capitalisedName(party) })}</p>
      ))}
    </Section>
  );
}

interface GivenOpinion {
  readonly judge: string;
  readonly finding: Finding;
  readonly reasons: string;
  readonly at: Instant;
}

interface JudgesProps {
  readonly visit: Visit;
  readonly isOpen: boolean;
  /** Whom they were drawn from: `member` if seats were filled from several groups, and undefined until the draw. */
  readonly office: JudgeRole | undefined;
  readonly judges: readonly string[];
  readonly opinions: readonly GivenOpinion[];
  readonly steppedAside: readonly string[];
}

export function JudgesSection({ visit, isOpen, office, judges, opinions, steppedAside }: JudgesProps) {
  const { judges: words } = visit.words.disputes;
  if (office === undefined ? !isOpen : judges.length === 0) return null;
  const isGone = (person: string): boolean => readsCommunity(visit.viewer) && hasLeft(visit.people, person);
  const drawn = office === 'arbiter' ? words.drawn.arbiter : words.drawn.member;
  return (
    <Section title={words.title}>
      <p class="soft">{office === undefined ? words.drawing : drawn({ count: judges.length })}</p>
      {judges.map((id, seat) => {
        const judge = visit.nameOf(id) ?? words.unnamed({ number: seat + 1 });
        const opinion = opinions.find((one) => one.judge === id);
        return opinion ? (
          <Voice visit={visit} who={words.finds[opinion.finding]({ judge })} at={opinion.at} text={opinion.reasons} />
        ) : (
          <p class="dispute-note">
            {words[isOpen ? (isGone(id) ? 'emptySeat' : 'noOpinionYet') : 'noOpinion']({ judge })}
          </p>
        );
      })}
      {steppedAside.map((person) => (
        <p class="soft dispute-note">
          {words[isGone(person) ? 'gone' : 'steppedAside']({ name: visit.capitalisedName(person) })}
        </p>
      ))}
    </Section>
  );
}

interface OpinionProps {
  readonly visit: Visit;
  /** The dispute's path. */
  readonly href: string;
  readonly mayJudge: boolean;
  readonly given: GivenOpinion | undefined;
  readonly isAlone: boolean;
  /** The label for upholding the complaint. */
  readonly uphold: string;
  readonly hint: string;
  /** What the judge should know first. */
  readonly warning: string | false | undefined;
}

/** A refused form is shown again even after the ruling, so that the judge's text is not lost. */
export function OpinionForm({ visit, href, mayJudge, given, isAlone, uphold, hint, warning }: OpinionProps) {
  const { opinion: words } = visit.words.disputes;
  if (!mayJudge && !visit.refused?.typed.has('reasons')) return null;
  return (
    <div id="opinion" class="yours deed">
      <h2>{given ? words.change : words.title}</h2>
      {warning && (
        <p>
          <b>{warning}</b>
        </p>
      )}
      <PostForm action={`${href}/opinions`}>
        <Radios
          visit={visit}
          name="finding"
          label={words.finding}
          value={given?.finding}
          options={[
            ['upheld', uphold],
            ['rejected', words.reject],
          ]}
          required
        />
        <Field
          visit={visit}
          name="reasons"
          label={words.reasons}
          hint={hint}
          value={given?.reasons}
          rows={4}
          required
        />
        <p class="consequence">{isAlone ? words.alone : words.together}</p>
        <div class="acts">
          <button class="btn">{words.submit}</button>
        </div>
      </PostForm>
    </div>
  );
}
