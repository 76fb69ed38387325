// Routes for alarms, incidents, alarm plans and the emergency number.
import { Controller, Delete, Get, Post, Put } from '@nestjs/common';
import { IsIn } from 'class-validator';
import { listWordings } from '#community';
import { heapsView } from '#custody';
import {
  Acting,
  answer,
  Answers,
  Command,
  Commands,
  Describes,
  ForAccessKeys,
  ForLinkedPersons,
  Listing,
  notFound,
  Paging,
  PathId,
  Public,
  Reading,
  Rejects,
  Secrets,
  Viewing,
  Views,
} from '#http';
import { defined, withMembersSight, type Viewer } from '#kernel';
import { mapPage } from '#runtime';
import { Doc, Optional } from '#validation';
import {
  AddIncidentNote,
  AgreeWithFinding,
  CloseFalseAlarm,
  CloseIncident,
  CorrectClosingNote,
  CorrectFalseAlarmReason,
  LinkTheft,
  LocateIncident,
  RaiseAlarm,
  ReopenIncident,
  SaveAlarmPlan,
  SetEmergencyNumber,
  UnlinkTheft,
  WithdrawIncidentNote,
} from './incident.commands.ts';
import { INCIDENT_STATES, type IncidentState } from './incident.ts';
import {
  listIncidentAlarms,
  findEmergencyNumber,
  incidentById,
  listIncidents,
  listIncidentNotes,
  listIncidentThefts,
  findAlarmPlan,
  maySeeIncidents,
  toIncidentForKey,
} from './incidents.queries.ts';
import { emergencyNumberShown, incidentInFull, listedIncident, planRow } from './incidents.schemas.ts';
import { incidentsView } from './incidents.view.ts';

class IncidentListing extends Paging {
  @Doc('Only incidents with this status.')
  @Optional()
  @IsIn(INCIDENT_STATES)
  readonly state?: IncidentState;
}

const NOT_CLOSED = ['NoSuchIncident', 'IncidentOver', 'PartOfAnotherIncident', 'MayNotCloseIncident'];
const NOTE_KEPT = ['NoSuchIncident', 'NoSuchClosingNote', 'MayNotCorrectClosingNote', 'TooManyCorrections'];

@Controller('incidents')
export class IncidentsController {
  constructor(
    private readonly commands: Commands,
    private readonly secrets: Secrets,
    private readonly views: Views,
  ) {}

  @Post()
  @ForLinkedPersons()
  @Describes(
    'Raise the alarm about an incident',
    'For members. It opens an incident, or joins the newest open one at the same place if that had an alarm in the ' +
      'last 24 hours. Either way, the event in the response names the `incident`. The place’s contacts are alerted. ' +
      'If none of them has alerts or a confirmed email address, so are all keepers and stewards. Without an ' +
      'answer, it goes to keepers and stewards after five minutes, and to all members ten minutes later.',
  )
  @Rejects('MayNotRaiseAlarm', 'NoSuchSite')
  raise(@Command(RaiseAlarm) command: RaiseAlarm, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post(':incident/location')
  @ForLinkedPersons()
  @Describes(
    'Say where an incident is, or move an alarm to the right place',
    'Any member can give a place to an incident that has none. Whoever raised an alarm or named its place, or a ' +
      'steward, can move it. That place’s people are alerted, and so is everybody who was told the wrong one. If ' +
      'other alarms or reports stay behind, it gets an incident of its own, which `IncidentLocated` names. If an ' +
      'alarm there would join an incident, it becomes part of that one and closes with it.',
  )
  @Rejects(
    'NoSuchIncident',
    'IncidentOver',
    'NeedsOnePlace',
    'NoSuchSite',
    'IncidentThereAlready',
    'IncidentPlaceConfirmed',
    'MayNotMoveAlarm',
    'NeedsAlarms',
    'NoSuchAlarm',
  )
  locate(@Command(LocateIncident) command: LocateIncident, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post(':incident/notes')
  @ForLinkedPersons()
  @Describes(
    'Add a note or photos to an incident',
    'For members. Upload any photos with `POST /evidence` first. The text is stored encrypted.',
  )
  @Rejects('NoSuchIncident', 'EmptyNote', 'NotesEnded', 'EvidenceNotFiled')
  note(@Command(AddIncidentNote) command: AddIncidentNote, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Delete(':incident/notes/:note/text')
  @ForLinkedPersons()
  @Describes(
    'Withdraw the words of a note',
    'For its author. Its `text` becomes null, and its photos stay. If your sabotage report quotes it, its words are withdrawn too.',
  )
  @Rejects('NoSuchIncident', 'NotYourNote')
  withdrawNote(@Command(WithdrawIncidentNote) command: WithdrawIncidentNote, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post(':incident/closure')
  @ForLinkedPersons()
  @Describes('Close an incident', 'For keepers, stewards, guardians and the place’s contacts.')
  @Rejects(...NOT_CLOSED)
  close(@Command(CloseIncident) command: CloseIncident, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post(':incident/false-alarm')
  @ForLinkedPersons()
  @Describes(
    'Close an incident as a false alarm',
    'For those who can close it, and for the member who raised it if nobody else has raised it too.',
  )
  @Rejects(...NOT_CLOSED)
  dismiss(@Command(CloseFalseAlarm) command: CloseFalseAlarm, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Put(':incident/closure')
  @ForLinkedPersons()
  @Describes(
    'Correct an incident’s closing note',
    'For the member who closed it, and those who could have. It replaces the whole note, and earlier wordings are ' +
      'kept. The incident stays closed, and nobody is alerted.',
  )
  @Rejects(...NOTE_KEPT)
  correctNote(@Command(CorrectClosingNote) command: CorrectClosingNote, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Put(':incident/false-alarm')
  @ForLinkedPersons()
  @Describes('Correct the reason given for a false alarm', 'For the member who closed it, and those who could have.')
  @Rejects(...NOTE_KEPT)
  correctReason(@Command(CorrectFalseAlarmReason) command: CorrectFalseAlarmReason, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post(':incident/agreement')
  @ForLinkedPersons()
  @Describes(
    'Agree that an incident was an accident or a false alarm',
    'For its reporters, and for any keeper, steward or guardian but the one who called it so. Once that officer or ' +
      'every reporter has agreed, only their authors and auditors get the words of its reports, witnesses and notes.',
  )
  @Rejects('NoSuchIncident', 'NoSuchFinding', 'AgreedAlready', 'MayNotAgreeWithFinding')
  agree(@Command(AgreeWithFinding) command: AgreeWithFinding, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post(':incident/reopening')
  @ForLinkedPersons()
  @Describes(
    'Reopen an incident that was closed as an accident or a false alarm',
    'For its reporters and stewards. Its words are shown again, and its reports can be confirmed. Nobody is alerted.',
  )
  @Rejects('NoSuchIncident', 'NoSuchFinding', 'MayNotReopenIncident')
  reopen(@Command(ReopenIncident) command: ReopenIncident, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post(':incident/thefts')
  @ForLinkedPersons()
  @Describes(
    'Add a booked theft to an incident',
    'For those who can close it, also afterwards. It changes no amount. Of several thefts from the lot, it takes the latest that has no incident.',
  )
  @Rejects('NoSuchIncident', 'MayNotLinkThefts', 'NothingStolen', 'TheftLinkedAlready')
  linkTheft(@Command(LinkTheft) command: LinkTheft, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Delete(':incident/thefts/:lot')
  @ForLinkedPersons()
  @Describes('Remove a lot’s thefts from an incident', 'For those who can close it, also afterwards. They stay booked.')
  @Rejects('NoSuchIncident', 'MayNotLinkThefts', 'TheftNotLinked')
  unlinkTheft(@Command(UnlinkTheft) command: UnlinkTheft, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post('plans/:site')
  @ForLinkedPersons()
  @Describes(
    'Save the alarm plan of a place or facility',
    'For keepers and stewards. It replaces the earlier plan, and an empty one removes it. A facility without a plan ' +
      'follows that of its place.',
  )
  @Rejects('MayNotPrepareAlarms', 'NoSuchSite', 'ContactNotAMember')
  savePlan(@Command(SaveAlarmPlan) command: SaveAlarmPlan, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post('emergency-number')
  @ForLinkedPersons()
  @Describes('Set the public emergency number', 'For keepers and stewards. It is shown first when somebody is hurt.')
  @Rejects('MayNotPrepareAlarms')
  setNumber(@Command(SetEmergencyNumber) command: SetEmergencyNumber, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Get()
  @ForLinkedPersons()
  @ForAccessKeys('read', 'readsDefence')
  @Describes('List incidents', 'Newest first. For members.')
  @Answers('Incident', listedIncident, 'page')
  async list(
    @Reading() at: Reading,
    @Listing(IncidentListing) { cursor, limit, state }: IncidentListing,
    @Viewing() viewer: Viewer,
  ) {
    const { position, tables } = await this.views.read(incidentsView, at);
    const page = listIncidents(tables, withMembersSight(viewer), defined({ state }), defined({ after: cursor, limit }));
    return answer(position, viewer.accessKey ? mapPage(page, toIncidentForKey) : page);
  }

  @Get('plans/:site')
  @ForLinkedPersons()
  @Describes('Get the alarm plan of a place or facility', 'For members.')
  @Answers('AlarmPlan', planRow)
  async plan(
    @PathId('site', 'Id of the place or facility.') site: string,
    @Reading() at: Reading,
    @Viewing() viewer: Viewer,
  ) {
    const { position, tables } = await this.views.read(incidentsView, at);
    const plan = maySeeIncidents(viewer)
      ? findAlarmPlan(tables, [site], (sealed) => this.secrets.open(sealed))
      : undefined;
    return answer(position, plan ?? notFound('plan', site));
  }

  @Get('emergency-number')
  @Public()
  @Describes('Get the public emergency number')
  @Answers('EmergencyNumber', emergencyNumberShown)
  async number(@Reading() at: Reading) {
    const { position, tables } = await this.views.read(incidentsView, at);
    return answer(position, { number: findEmergencyNumber(tables) });
  }

  @Get(':incident')
  @ForLinkedPersons()
  @Describes('Get an incident, with its alarms, notes and thefts')
  @Answers('IncidentDetail', incidentInFull)
  async one(@PathId('incident', 'The incident’s id.') id: string, @Reading() at: Reading, @Viewing() viewer: Viewer) {
    const { position, tables } = await this.views.read(incidentsView, at);
    const row = incidentById(tables, viewer, id) ?? notFound('incident', id);
    const notes = listIncidentNotes(tables, row, { viewer, open: (sealed) => this.secrets.open(sealed) });
    const wordings = listWordings(tables.wording, id, viewer);
    const heaps = await this.views.read(heapsView, { asOf: position, waitFor: position });
    const thefts = listIncidentThefts(tables, heaps.tables, row).map(
      ({ lot, material, at: takenAt, taken, missing }) => ({ lot, material, at: takenAt, taken, missing }),
    );
    return answer(position, { ...row, alarms: listIncidentAlarms(tables, row), notes, wordings, thefts });
  }
}
