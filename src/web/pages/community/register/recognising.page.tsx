// The page on which a steward confirms the identity of people who have claimed their first sign-in.
import type { RelinkingShown } from '#community';
import { ActionButton } from '#web/kit/action-button.tsx';
import { ErrorSummary, PostForm } from '#web/kit/form.tsx';
import { Headline } from '#web/kit/headline.tsx';
import type { Visit } from '#web/visit.ts';
import { deviceNumberOf } from '../people/device-number.ts';
import type { Recognising } from './recognising.ts';
import { WhoConfirms } from '../people/confirmers.page.tsx';

/** One person to confirm. If several devices claim to be this person, each is shown with its own number and button. */
function ClaimantItem({ visit, of: { person, claimedBy } }: { readonly visit: Visit; readonly of: RelinkingShown }) {
  const { recognise } = visit.words.register;
  return (
    <li class="yours">
      <h2>{visit.name(person)}</h2>
      {claimedBy.map((identity) => (
        <PostForm action={`/persons/${person}/relinking/confirmation`}>
          <input type="hidden" name="identity" value={identity} />
          <p>
            {recognise.number} <b class="check">{deviceNumberOf(identity)}</b>
          </p>
          <button class="btn wide">{recognise.confirm({ name: visit.name(person) })}</button>
        </PostForm>
      ))}
      <ActionButton action={`/persons/${person}/relinking/end`} variant="link">
        {recognise.wrong}
      </ActionButton>
    </li>
  );
}

interface RecognisingProps {
  readonly visit: Visit;
  readonly seen: Recognising;
  /** How many members have lost every device. They are listed on a separate page. */
  readonly lost: number;
  readonly confirmed: string | undefined;
}

export function ConfirmIdentitiesPage({ visit, seen: { waiting, own }, lost, confirmed }: RecognisingProps) {
  const { recognise } = visit.words.register;
  const [who, wait] = recognise.headline({ count: waiting.length });
  return (
    <div class="slim">
      <Headline detail={waiting.length > 0 && recognise.how}>
        <b>{who}</b> {wait}
      </Headline>
      {confirmed !== undefined && (
        <p class="big" role="status">
          <b>{recognise.done({ name: visit.name(confirmed) })}</b>
        </p>
      )}
      <ErrorSummary visit={visit} />
      {waiting.length > 0 && (
        <ul class="claimants">
          {waiting.map((one) => (
            <ClaimantItem visit={visit} of={one} />
          ))}
        </ul>
      )}
      {own[0] && (
        <section>
          <p>{recognise.own}</p>
          <ul class="names">
            {own.map(({ person }) => (
              <li>{visit.name(person)}</li>
            ))}
          </ul>
          <WhoConfirms visit={visit} of={own[0]} />
        </section>
      )}
      {lost > 0 && (
        <p>
          <a href="/relinkings?lost">{recognise.lost({ count: lost })}</a>
        </p>
      )}
    </div>
  );
}
