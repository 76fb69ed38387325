// What else the reader can do about an incident: call for help, report a theft, close or print it, and the rare actions.
import type { ComponentChildren } from 'preact';
import { liveView } from '#chronicle/live';
import { newLivePagePath } from '#web/pages/chronicle/live/paths.ts';
import { mayWrite } from '#chronicle/media';
import type { Commands } from '#http';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { More } from '#web/kit/more.tsx';
import { PrintButton } from '#web/kit/print-button.tsx';
import type { Visit } from '#web/visit.ts';
import { newCallPath } from '../calls-for-help/occasions.ts';
import { listCallsForSubject } from '../calls-for-help/section.tsx';
import {
  AgreeWithFinding,
  CloseFalseAlarm,
  CloseIncident,
  CorrectClosingNote,
  CorrectFalseAlarmReason,
  ReopenIncident,
} from '#defence/incidents/incident.commands.ts';
import { findingOf, type IncidentRow } from '#defence/incidents';
import { mayLinkThefts, theftPath } from './losses.tsx';
import type { AlarmSite } from './sites.ts';

/** Asks the deciders what the reader may do, so that the page offers nothing that would be refused. */
export async function loadPermissions(visit: Visit, row: IncidentRow, commands: Commands) {
  const { person, member } = visit.viewer;
  const isLive = row.state === 'open' && !visit.isPast;
  const mayRun = async (command: object, sample: object): Promise<boolean> =>
    !visit.isPast &&
    person !== undefined &&
    !(await commands.previewRejection(Object.assign(command, { incident: row.key }, sample), person));
  const hasFinding = findingOf(row) !== undefined;
  const calls = await listCallsForSubject(visit, row.key);
  return {
    locate: isLive && member && row.location === null,
    close: isLive && (await mayRun(new CloseIncident(), { cause: '?' })),
    dismiss: isLive && (await mayRun(new CloseFalseAlarm(), { reason: '?' })),
    correct:
      (row.state === 'closed' && (await mayRun(new CorrectClosingNote(), { cause: `${row.cause}?` }))) ||
      (row.state === 'false-alarm' && (await mayRun(new CorrectFalseAlarmReason(), { reason: `${row.cause}?` }))),
    agree: hasFinding && (await mayRun(new AgreeWithFinding(), {})),
    reopen: hasFinding && (await mayRun(new ReopenIncident(), {})),
    linkThefts: await mayLinkThefts(visit, row, commands),
    report: isLive && member,
    call: isLive && member && calls.every(({ state }) => state === 'ended'),
    goLive: isLive && mayWrite(visit) && !(await visit.read(liveView)).page.get(row.key),
  };
}

interface Props {
  readonly visit: Visit;
  readonly row: IncidentRow;
  readonly site: AlarmSite | undefined;
  readonly may: Awaited<ReturnType<typeof loadPermissions>>;
  /** Other features' links. */
  readonly links: ComponentChildren;
  readonly orderHold: ComponentChildren;
}

export function IncidentActions({ visit, row: { key, kinds, state }, site, may, links, orderHold }: Props) {
  const { incidents: words, callsForHelp, defence, live } = visit.words;
  const path = `/incidents/${key}`;
  const mayAddTheft = may.report || (may.linkThefts && state === 'closed');
  const print = !visit.isPast && <PrintButton text={words.account.print} />;
  const isTheftLikely = kinds.includes('break-in') || kinds.includes('sabotage');
  const isSabotageLikely = kinds.includes('break-in') || kinds.includes('damage');
  const reportPath = `/sabotage/new?incident=${key}`;
  return (
    <div class="acts no-print">
      {may.report && isSabotageLikely && (
        <ButtonLink variant="secondary" href={reportPath}>
          {defence.telling.title}
        </ButtonLink>
      )}
      {mayAddTheft && isTheftLikely && (
        <ButtonLink variant="secondary" href={theftPath(key)}>
          {words.theft.title}
        </ButtonLink>
      )}
      {orderHold}
      {may.call && (
        <ButtonLink variant="secondary" href={newCallPath({ occasion: 'incident', subject: key })}>
          {callsForHelp.open.title}
        </ButtonLink>
      )}
      {may.dismiss && (
        <ButtonLink variant="secondary" href={`${path}/${may.close ? 'closure' : 'false-alarm'}`}>
          {may.close ? words.close.title : words.falseAlarm.title}
        </ButtonLink>
      )}
      {state !== 'open' && print}
      <More visit={visit}>
        {may.report && !isSabotageLikely && <a href={reportPath}>{defence.telling.title}</a>}
        {mayAddTheft && !isTheftLikely && <a href={theftPath(key)}>{words.theft.title}</a>}
        {links}
        {state === 'open' && print}
        {may.goLive && <a href={newLivePagePath('incident', key)}>{live.open.title}</a>}
        {site && <a href={visit.to(site.href)}>{words.seePlace}</a>}
        {may.close && <a href={`${path}/false-alarm`}>{words.falseAlarm.title}</a>}
      </More>
    </div>
  );
}
