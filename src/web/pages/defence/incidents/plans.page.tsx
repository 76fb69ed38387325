// The alarm labels and plans. The page of all sites lists them, and shows their labels only on paper.
import { ALARM_PLAN_ROLES } from '#defence/incidents';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { PrintButton } from '#web/kit/print-button.tsx';
import { QrCode } from '#web/kit/qr.tsx';
import { LocalOnlyWarning } from '#web/pages/community/people/link.tsx';
import type { Visit } from '#web/visit.ts';
import { findEmergencyNumbers } from './emergency-numbers.ts';
import type { AlarmSite } from './sites.ts';
import { Headline } from '#web/kit/headline.tsx';
import { List, ListItem } from '#web/kit/list.tsx';

interface Props {
  readonly visit: Visit;
  readonly sites: readonly AlarmSite[];
  /** Whether the page was requested for a single site. */
  readonly isOne: boolean;
  readonly number: string | null;
}

const mayEditPlans = (visit: Visit): boolean => visit.actsAs(...ALARM_PLAN_ROLES);

function PrintableAlarmLabel({ visit, number, name, path }: Props & { readonly name: string; readonly path: string }) {
  const { label, advice } = visit.words.incidents;
  return (
    <div class="alarm-label">
      <h2>{label.heading}</h2>
      <QrCode text={visit.origin + path} label={label.code({ name })} isLasting />
      <p>
        <b>{name}</b>
      </p>
      <p>{label.emergency({ number: findEmergencyNumbers(visit, number).ambulance ?? advice.yourNumber })}</p>
    </div>
  );
}

function AlarmPlanSummary({
  visit,
  site: { key, name, href, plan },
}: {
  readonly visit: Visit;
  readonly site: AlarmSite;
}) {
  const { plans: words, plan: form } = visit.words.incidents;
  const contacts = (plan?.contacts ?? [])
    .filter((person) => visit.people.member.get(person)?.status === 'member')
    .map((person) => visit.name(person));
  const call = [plan?.call, plan?.phone].filter(Boolean).join(', ');
  return (
    <div class="no-print">
      <h2>
        <a href={visit.to(href)}>{name}</a>
      </h2>
      <dl>
        <dt>{form.fields.contacts.label}</dt>
        <dd>{contacts.length > 0 ? visit.say.list(contacts) : words.officers}</dd>
        <dt>{form.fields.firstStep.label}</dt>
        <dd>{plan?.firstStep ?? words.general}</dd>
        <dt>{form.fields.call.label}</dt>
        <dd>{call || words.nobody}</dd>
      </dl>
      {mayEditPlans(visit) && (
        <p class="acts">
          <ButtonLink variant="secondary" href={`/incidents/plans/${key}`}>
            {form.title}
          </ButtonLink>
        </p>
      )}
    </div>
  );
}

export function AlarmPlansPage(props: Props) {
  const { visit, sites, isOne, number } = props;
  const { plans: words, emergency } = visit.words.incidents;
  const usual = findEmergencyNumbers(visit, null).ambulance;
  const unset = usual === undefined ? words.unknownNumber : words.noNumber({ usual });
  const detail = (
    <>
      {number === null ? unset : words.number({ number })}{' '}
      {mayEditPlans(visit) ? <a href="/incidents/emergency-number">{emergency.title}</a> : words.whoCan}
    </>
  );
  const actions = (
    <>
      <PrintButton text={isOne ? words.printOne : words.print} isMain />
      {isOne && <a href={visit.to('/incidents/plans')}>{words.all}</a>}
    </>
  );
  return (
    <div class="alarm-plans">
      <div class="no-print">
        <Headline detail={detail} actions={actions}>
          <b>{isOne ? words.one : words.title}</b>
        </Headline>
        <LocalOnlyWarning visit={visit} url={visit.origin} />
        {!isOne && sites.length > 0 && (
          <section>
            <List>
              {sites.map(({ key, name, plan }) => (
                <ListItem title={name} href={visit.to(`/incidents/plans?site=${key}`)} detail={plan?.firstStep} />
              ))}
            </List>
          </section>
        )}
      </div>
      <div class="sheet">
        {sites.map((site) => (
          <section class={isOne ? undefined : 'on-paper'}>
            {isOne && <AlarmPlanSummary visit={visit} site={site} />}
            <PrintableAlarmLabel {...props} name={site.name} path={`/alarm/${site.key}`} />
          </section>
        ))}
        {!isOne && (
          <section>
            <div class="no-print">
              <h2>{words.anywhere}</h2>
              <p class="quote">{words.anywhereHint}</p>
              <p>
                <a href={visit.to('/places')}>{words.places}</a>
              </p>
            </div>
            <PrintableAlarmLabel {...props} name={visit.community?.name ?? ''} path="/alarm" />
          </section>
        )}
      </div>
    </div>
  );
}
