// The page with the alarm buttons, which a site's QR label opens. Some parts start hidden, and the page's script
// reveals them after a tap.
import { ALARM_KINDS, type AlarmKind } from '#defence/incidents';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { ErrorSummary, PostForm } from '#web/kit/form.tsx';
import type { Visit } from '#web/visit.ts';
import { EmergencyCallButton, PlanAdvice, SafetyAdvice, type Advice } from './advice.tsx';
import type { AlarmSite } from './sites.ts';

export interface LabelledSite extends Pick<AlarmSite, 'key' | 'ids' | 'name'> {
  readonly plan: Advice | undefined;
}

interface Props {
  readonly visit: Visit;
  /** The site on the scanned label, if any. */
  readonly site: LabelledSite | undefined;
  /** The sites to choose from when no label was scanned. Undefined while their views are being rebuilt. */
  readonly others: readonly LabelledSite[] | undefined;
  readonly number: string | null;
  /** A locked shared phone gets the buttons, but no names of places and no plans. */
  readonly isLockedPhone: boolean;
  readonly isInTrial: boolean;
}

/** A cross, a flame, a drop, an open padlock, a block broken in two and an exclamation mark. */
const ICONS: Readonly<Record<AlarmKind, string>> = {
  hurt: 'M9 2h6v7h7v6h-7v7H9v-7H2V9h7z',
  heat: 'M12 1c1 6 8 8 8 14a8 8 0 0 1-16 0c0-3 2-5 3-7l2 4c2-3 3-6 3-11z',
  leak: 'M12 1c4 6 8 10 8 14a8 8 0 0 1-16 0c0-4 4-8 8-14z',
  'break-in': 'M1 11h10V7a6 6 0 0 1 12 0v3h-3V7a3 3 0 0 0-6 0v4h3v12H1z',
  damage: 'M1 3h11L8 9l4 5-4 7H1zm14 0h8v18H11l4-7-4-5z',
  other: 'M9 1h6l-1 14h-4zm3 16a3 3 0 1 1 0 6 3 3 0 0 1 0-6z',
};

function AfterTapPanel({ visit, site, others = [], number }: Props) {
  const { alarm: words } = visit.words.incidents;
  return (
    <div class="tapped" hidden>
      <div data-advice="number">
        <EmergencyCallButton visit={visit} number={number} />
      </div>
      <div class="yours" role="alert">
        <h2 data-state="sending">{words.sending}</h2>
        <h2 data-state="sent">{words.sent}</h2>
        <h2 data-state="waiting signed-out refused">{words.nobodyTold}</h2>
        <p data-state="waiting">{words.waiting}</p>
        <p data-state="refused">{words.refused}</p>
        <p data-state="signed-out">
          <ButtonLink href={visit.signInPath}>{words.signInToSend}</ButtonLink>
        </p>
      </div>
      {ALARM_KINDS.map((kind) => (
        <div data-advice={kind}>
          <SafetyAdvice visit={visit} kinds={[kind]} number={number} />
        </div>
      ))}
      <div data-advice="no-plan">
        <PlanAdvice visit={visit} />
      </div>
      {(site ? [site] : others).map(
        ({ ids, plan }) =>
          plan && (
            <div data-advice="plan" data-sites={ids.join(' ')}>
              <PlanAdvice visit={visit} plan={plan} />
            </div>
          ),
      )}
      <p data-state="waiting signed-out">
        <button class="as-link" type="button" data-discard={words.discardAsked}>
          {words.discard}
        </button>
      </p>
    </div>
  );
}

function AlarmButtons({ visit, site }: Props) {
  const label = site?.key ?? visit.params['site'];
  return (
    <PostForm action={label ? `/alarm/${label}` : '/alarm'} class="tap">
      {ALARM_KINDS.map((kind) => (
        <button name="kind" value={kind}>
          <svg viewBox="0 0 24 24" aria-hidden="true">
            <path d={ICONS[kind]} />
          </svg>
          {visit.words.incidents.kinds[kind]}
        </button>
      ))}
    </PostForm>
  );
}

export function AlarmPage(props: Props) {
  const { visit, site, others = [], number } = props;
  const { alarm: words } = visit.words.incidents;
  if (!visit.viewer.member && !props.isLockedPhone)
    return (
      <div class="alarm night">
        <h1>
          <b>{words.inDanger}</b>
        </h1>
        <EmergencyCallButton visit={visit} number={number} />
        <p class="step">{words.membersOnly}</p>
        {visit.viewer.person === undefined && (
          <ButtonLink variant="secondary" wide href={visit.signInPath}>
            {words.signIn}
          </ButtonLink>
        )}
      </div>
    );
  return (
    <div
      class="alarm night"
      data-incomplete={props.others ? undefined : true}
      data-trial={props.isInTrial || undefined}
    >
      <p class="where">
        {site ? <b>{site.name}</b> : <b data-unnamed={words.onTheLabel}>{others.length > 0 && words.noPlace}</b>}
        {site && <a href="/alarm">{words.elsewhere}</a>}
      </p>
      <ErrorSummary visit={visit} />
      <AfterTapPanel {...props} />
      {others.length > 0 && (
        <details class="sites">
          <summary>{words.choosePlace}</summary>
          {others.map(({ key, ids, name }) => (
            <a href={`/alarm/${key}`} data-sites={ids.join(' ')}>
              {name}
            </a>
          ))}
        </details>
      )}
      <h1>
        <b>{words.question}</b>
      </h1>
      <p>{words.oneTap}</p>
      <AlarmButtons {...props} />
    </div>
  );
}
