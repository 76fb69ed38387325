// Asks a steward before they admit an applicant, because only a vote can undo it.
import { readAdmission } from '#community';
import { ErrorSummary, PostForm } from '#web/kit/form.tsx';
import { Headline } from '#web/kit/headline.tsx';
import type { Visit } from '#web/visit.ts';
import { describeAwaited } from './awaited.ts';
import { RefusalOf } from './refusal.tsx';

interface Props {
  readonly visit: Visit;
  readonly person: string;
  /** Those who may be the same person. */
  readonly namesakes: readonly string[];
}

function NamesakeQuestion({ visit, person, namesakes }: Props) {
  const { joining, standing } = visit.words;
  const { namesake: words, another } = joining.members;
  const name = visit.plainNameOf(person) ?? visit.name(person);
  // Somebody in a pending import has no page yet.
  const known = namesakes.flatMap((id) => visit.people.member.get(id) ?? []);
  return (
    <div class="yours name-question">
      <h2>{words.title({ name })}</h2>
      {known.map(({ key, status, admittedAt }) => (
        <p>
          <a href={`/members/${key}`}>{visit.name(key)}</a>{' '}
          {status === 'member'
            ? words.since({ day: visit.say.day(admittedAt ?? visit.now) })
            : standing.member.state[status]}
        </p>
      ))}
      <p>
        {words.advice} <a href={`/members#reasons-${person}`}>{joining.members.refuse}</a>
      </p>
      <label class="tick-box">
        <input type="checkbox" name="member" value="new" required />
        {another({ name })}
      </label>
    </div>
  );
}

export function AdmissionPage(props: Props) {
  const { visit, person, namesakes } = props;
  const { words, refused } = visit;
  const { members } = words.joining;
  const name = visit.name(person);
  const { asKeeper } = readAdmission(visit.people, person);
  return (
    <div class="slim">
      <p class="when">
        <a href="/members">{members.title}</a>
      </p>
      <Headline detail={describeAwaited(visit, person, visit.viewer.person)}>
        <b>{members.admit({ name })}</b>
      </Headline>
      <RefusalOf visit={visit} person={person} />
      <PostForm action={visit.path}>
        <ErrorSummary visit={visit} />
        {namesakes.length > 0 && <NamesakeQuestion {...props} />}
        {asKeeper !== false && (
          <label class="tick-box">
            <input
              type="checkbox"
              name="roles[]"
              value="keeper"
              checked={refused ? refused.typed.has('roles[]') : asKeeper}
            />
            {members.asKeeper}
          </label>
        )}
        <p class="consequence">{members.forGood}</p>
        <div class="acts">
          <button class="btn">{members.admit({ name })}</button>
          <a href="/members">{words.form.cancel}</a>
        </div>
      </PostForm>
    </div>
  );
}
