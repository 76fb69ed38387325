// The part of the members page where stewards admit or refuse applicants.
import { awaitsSteward, readAdmission, type MemberShown } from '#community';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { ErrorSummary, PostForm } from '#web/kit/form.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import { describeAwaited } from './awaited.ts';
import { RefusalOf } from './refusal.tsx';

/** A poster can bring in dozens of applications. The ones after these are folded away. */
const APPLICATIONS_SHOWN = 5;

interface Props {
  readonly visit: Visit;
  readonly applicants: readonly MemberShown[];
}

const awaitsReader = ({ people, viewer }: Visit, applicant: string): boolean =>
  awaitsSteward(people, applicant, viewer.person ?? '');

/** One application, with a steward's forms to admit or refuse the applicant. */
function ApplicationItem({
  visit,
  person: { person, appliedAt },
}: {
  readonly visit: Visit;
  readonly person: MemberShown;
}) {
  const { members } = visit.words.joining;
  const name = visit.name(person);
  const awaited = describeAwaited(visit, person);
  const isRefused = visit.refused !== undefined && visit.params['person'] === person;
  const typed = isRefused ? visit.refused?.typed.get('reasons') : undefined;
  return (
    <li>
      <h3>{name}</h3>
      <p class="soft">{members.since({ when: appliedAt === null ? '' : visit.formatDayAndTime(appliedAt) })}</p>
      <RefusalOf visit={visit} person={person} />
      {awaited && <p>{awaited}</p>}
      {isRefused && <ErrorSummary visit={visit} labels={{ reasons: members.reasons }} />}
      {awaitsReader(visit, person) && (
        <p class="acts">
          <ButtonLink href={`/members/${person}/admission`}>{members.admit({ name })}</ButtonLink>
        </p>
      )}
      <details open={typed !== undefined}>
        <summary>{members.refuse}</summary>
        <PostForm action={`/members/${person}/refusal`}>
          <label class="field" for={`reasons-${person}`}>
            {members.reasons}
          </label>
          <span class="hint">{members.reasonsHint}</span>
          <textarea class="f" id={`reasons-${person}`} name="reasons" rows={3} required>
            {typed}
          </textarea>
          <div class="acts">
            <button class="btn line">{members.refuse}</button>
          </div>
        </PostForm>
      </details>
    </li>
  );
}

function AdmitSeveralForm({ visit, applicants }: Props) {
  const { several } = visit.words.joining.members;
  // If the form was rejected, we no longer know which boxes were ticked. Untick them all, so that nobody is admitted by
  // accident.
  const isTicked = !visit.refused;
  // The second steward has only to confirm a poster's applicants.
  const isConfirming = applicants.every(({ supportedBy }) => supportedBy.length > 0);
  // Whom a colleague has left out, or refused, is not ticked.
  const isBegun = applicants.some(({ supportedBy }) => supportedBy.length > 0);
  return (
    <details open={isConfirming}>
      <summary>{several.title}</summary>
      <p>{several.how}</p>
      <PostForm action="/members/admissions">
        {applicants.map(({ person, supportedBy }) => (
          <label class="tick-box">
            <input
              type="checkbox"
              name="persons[]"
              value={person}
              checked={isTicked && (!isBegun || supportedBy.length > 0) && !visit.people.refusal.get(person)}
            />
            {visit.name(person)}
            {readAdmission(visit.people, person).asKeeper && `, ${several.keeper}`}
          </label>
        ))}
        <p class="consequence">{visit.words.joining.members.forGood}</p>
        <div class="acts">
          <button class="btn">{several.admit}</button>
        </div>
      </PostForm>
    </details>
  );
}

const ApplicationList = ({ visit, applicants }: Props) => (
  <ul class="applicants">
    {applicants.map((person) => (
      <ApplicationItem visit={visit} person={person} />
    ))}
  </ul>
);

export function ApplicationsSection({ visit, applicants }: Props) {
  const { joining, register } = visit.words;
  const asked = applicants.filter(({ person }) => awaitsReader(visit, person));
  const all = [...new Set([...asked, ...applicants])];
  const rest = all.slice(APPLICATIONS_SHOWN);
  return (
    <Section
      class={asked.length > 0 ? 'yours' : undefined}
      title={joining.members[asked.length > 0 ? 'letIn' : 'applied']}
    >
      {asked.length > 1 && <AdmitSeveralForm visit={visit} applicants={asked} />}
      <ApplicationList visit={visit} applicants={all.slice(0, APPLICATIONS_SHOWN)} />
      {rest.length > 0 && (
        <details open={visit.refused !== undefined}>
          <summary>{register.moreNames({ count: visit.say.number(rest.length) })}</summary>
          <ApplicationList visit={visit} applicants={rest} />
        </details>
      )}
    </Section>
  );
}
