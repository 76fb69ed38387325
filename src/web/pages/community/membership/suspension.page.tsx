// The page for a member's suspension. It shows the accusation, the next possible steps with their deadlines, and the
// consequences for the member.
import {
  APPEAL_FINDINGS,
  mayConfirmSuspension,
  MISCONDUCT,
  type MemberShown,
  type MotionShown,
  type AvailableMemberActions,
  type AvailableSuspensionActions,
  type SuspensionShown,
} from '#community';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { Field, ErrorSummary, PostForm, Select } from '#web/kit/form.tsx';
import { Headline } from '#web/kit/headline.tsx';
import { Section } from '#web/kit/section.tsx';
import { UserText } from '#web/kit/written.tsx';
import { describeRoles } from '#web/kit/roles.ts';
import type { Visit } from '#web/visit.ts';
import { endOfTerm } from './terms.ts';

const BackToMemberLink = ({ visit, person }: { readonly visit: Visit; readonly person: string }) => (
  <p class="when">
    <a href={visit.to(`/members/${person}`)}>{visit.words.standing.suspension.back({ name: visit.name(person) })}</a>
  </p>
);

/** The stewards' accusation, with their reasons if the reader may see them. */
function SuspensionAccusation({
  visit,
  person,
  by,
  ground,
  reasons,
}: { readonly visit: Visit; readonly person: string } & Pick<SuspensionShown, 'by' | 'ground' | 'reasons'>) {
  const { say } = visit;
  const { people } = visit.words;
  const { suspension: words } = visit.words.standing;
  return (
    <>
      <p>
        {words.says({
          who: say.list(by.map((one) => visit.name(one))),
          count: by.length,
          name: visit.name(person),
          what: words.grounds[ground],
        })}
      </p>
      {reasons === null ? (
        <p class="soft">{words.inConfidence}</p>
      ) : (
        <UserText class="quote">{people.said({ text: reasons })}</UserText>
      )}
    </>
  );
}

function ProposedSuspensionSection({
  visit,
  shown,
  motion,
}: {
  readonly visit: Visit;
  readonly shown: SuspensionShown;
  readonly motion: MotionShown;
}) {
  const { say, viewer, isPast, now } = visit;
  const { suspension: words } = visit.words.standing;
  const isAsked = !isPast && mayConfirmSuspension(viewer, shown, motion, now);
  return (
    <section class={isAsked ? 'yours' : undefined}>
      <SuspensionAccusation
        visit={visit}
        person={shown.person}
        by={[motion.by]}
        ground={motion.ground}
        reasons={motion.reasons}
      />
      {isAsked && (
        <PostForm action={`/members/${shown.person}/suspension/confirmation`}>
          <input type="hidden" name="motion:number" value={motion.motion} />
          <div class="acts">
            <button class="btn">{words.confirm({ day: say.end.day(motion.until) })}</button>
          </div>
        </PostForm>
      )}
      <p class="soft apart">{words.confirmUntil({ when: visit.formatDeadline(motion.nextUntil) })}</p>
    </section>
  );
}

function AppealRulingForm({ visit, person }: { readonly visit: Visit; readonly person: string }) {
  const { suspension: words } = visit.words.standing;
  return (
    <Section class="yours" title={words.judge}>
      <PostForm action={`/members/${person}/suspension/opinions`}>
        <fieldset>
          {APPEAL_FINDINGS.map((finding) => (
            <label class="c plain">
              <span>{words.findings[finding]}</span>
              <input
                type="radio"
                name="finding"
                value={finding}
                required
                checked={visit.refused?.typed.get('finding') === finding}
              />
            </label>
          ))}
        </fieldset>
        <Field visit={visit} name="reasons" label={words.reasons} rows={3} required />
        <button class="btn wide">{words.decide}</button>
      </PostForm>
    </Section>
  );
}

/** The member's appeal, the judges who decide it, and their deadline. */
function AppealSections({
  visit,
  shown: { person, statement, lot, opinions, nextUntil },
}: {
  readonly visit: Visit;
  readonly shown: SuspensionShown;
}) {
  const { say } = visit;
  const { people } = visit.words;
  const { suspension: words } = visit.words.standing;
  return (
    <>
      {statement !== null && (
        <Section title={words.answer({ name: visit.name(person) })}>
          <UserText class="quote">{people.said({ text: statement })}</UserText>
        </Section>
      )}
      {lot && (
        <Section title={words.judges}>
          {nextUntil !== null && (
            <p>
              {words.drawn({
                names: say.list(lot.judges.map((judge) => visit.nameNotingIfLeft(judge))),
                when: visit.formatDeadline(nextUntil),
              })}
            </p>
          )}
          <ul class="news">
            {opinions.map(({ judge, finding }) => (
              <li>{words.found({ name: visit.name(judge), finding })}</li>
            ))}
          </ul>
        </Section>
      )}
    </>
  );
}

function SuspensionInForce({
  visit,
  shown,
  possible,
}: {
  readonly visit: Visit;
  readonly shown: SuspensionShown;
  readonly possible: AvailableSuspensionActions;
}) {
  const { suspension: words } = visit.words.standing;
  const { person, state, nextUntil } = shown;
  return (
    <>
      <section>
        <SuspensionAccusation visit={visit} {...shown} />
        {state === 'suspended' && nextUntil !== null && (
          <p>{words.canAppeal({ name: visit.name(person), when: visit.formatDeadline(nextUntil) })}</p>
        )}
        {state === 'confirmed' && <p>{words.stands}</p>}
        {possible.appeal && !visit.isPast && (
          <p>
            <ButtonLink href="/my-page">{words.appeal}</ButtonLink>
          </p>
        )}
        {possible.lift && !visit.isPast && (
          <PostForm action={`/members/${person}/suspension/end`}>
            <div class="acts">
              <button class="btn line">{words.lift}</button>
            </div>
          </PostForm>
        )}
      </section>
      <AppealSections visit={visit} shown={shown} />
    </>
  );
}

export function SuspensionPage({
  visit,
  shown,
  possible,
}: {
  readonly visit: Visit;
  readonly shown: SuspensionShown;
  readonly possible: AvailableSuspensionActions;
}) {
  const { say, isPast } = visit;
  const { suspension: words } = visit.words.standing;
  const { person, state, until, motions } = shown;
  const name = visit.name(person);
  const [who, what] =
    state === 'moved'
      ? words.should({ name })
      : state === 'appealed'
        ? words.appeals({ name })
        : words.is({ name, day: say.end.day(until) });
  return (
    <>
      <BackToMemberLink visit={visit} person={person} />
      <Headline>
        {who} <b>{what}</b>
      </Headline>
      <ErrorSummary visit={visit} labels={{ finding: words.judge, reasons: words.reasons }} />
      <div class="two">
        <div>
          {possible.judge && !isPast && <AppealRulingForm visit={visit} person={person} />}
          {state === 'moved' ? (
            motions.map((motion) => <ProposedSuspensionSection visit={visit} shown={shown} motion={motion} />)
          ) : (
            <SuspensionInForce visit={visit} shown={shown} possible={possible} />
          )}
        </div>
        <Section title={words.what}>
          <p>{words.meaning}</p>
        </Section>
      </div>
    </>
  );
}

const TERMS = [7, 14] as const;

/** The suspension page of a member who is not suspended. Stewards see a form to propose a suspension. */
export function NotSuspendedPage({
  visit,
  member: { person, roles },
  possible,
}: {
  readonly visit: Visit;
  readonly member: MemberShown;
  readonly possible: AvailableMemberActions;
}) {
  const { say, viewer, isPast, now } = visit;
  const { suspension: words } = visit.words.standing;
  const name = visit.name(person);
  if (!possible.suspend || isPast) {
    const isOfficer = viewer.roles.includes('steward') && roles.length > 1;
    return (
      <>
        <BackToMemberLink visit={visit} person={person} />
        <Headline detail={isOfficer && words.byVote({ name, ...describeRoles(visit, roles) })}>
          <b>{words.none({ name })}</b>
        </Headline>
      </>
    );
  }
  const [suspend, whom] = words.suspend({ name });
  const terms = TERMS.map(
    (days) =>
      [endOfTerm(now, { days }), words.days({ count: days, day: say.end.day(endOfTerm(now, { days })) })] as const,
  );
  return (
    <>
      <BackToMemberLink visit={visit} person={person} />
      <Headline>
        {suspend} <b>{whom}</b>
      </Headline>
      <ErrorSummary visit={visit} labels={{ ground: words.ground, reasons: words.happened, until: words.howLong }} />
      <div class="two">
        <section>
          <PostForm action={`/members/${person}/suspension`}>
            <Select
              visit={visit}
              name="ground"
              label={words.ground}
              options={[['', words.choose], ...MISCONDUCT.map((ground) => [ground, words.done[ground]] as const)]}
            />
            <Field visit={visit} name="reasons" label={words.happened} hint={words.happenedHint} rows={4} required />
            <Select
              visit={visit}
              name="until"
              label={words.howLong}
              value={terms[0]?.[0]}
              options={[...terms, ['', words.longest]]}
            />
            <div class="acts">
              <button class="btn">{words.move}</button>
            </div>
          </PostForm>
        </section>
        <Section title={words.what}>
          <p>{words.meaning}</p>
        </Section>
      </div>
    </>
  );
}
