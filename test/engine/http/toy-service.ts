// A toy domain behind the real HTTP edge, for testing the edge: a board on which people pin notes.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Controller, Get, Global, Module, Post } from '@nestjs/common';
import { IsIn, IsInt, IsOptional, IsString, Length, Matches, Max, Min } from 'class-validator';
import { membershipEvents, personEvents, type MembershipEvent, type PersonEvent } from '#community';
import {
  accept,
  decider,
  defineRejections,
  describeEvents,
  EventCatalogue,
  instantOf,
  personIdOf,
  refuse,
  SimulatedClock,
  systemClock,
  type Act,
  type Clock,
  type Event,
  type Viewer,
} from '#kernel';
import { CommandExecutor, handles, openSecretsDirectory, type Views as ViewsPort } from '#runtime';
import {
  Acting,
  Answers,
  answer,
  Command,
  Commands,
  Describes,
  featureModule,
  FileContent,
  ForLinkedPersons,
  ForRoles,
  Listing,
  LogReader,
  Paging,
  PathId,
  Public,
  Reading,
  Rejects,
  bindingsOf,
  CallerStanding,
  ClockDial,
  LocalIssuer,
  Secrets,
  ServiceClock,
  ViewKeeping,
  LogDisclosures,
  TakesFile,
  Viewing,
  type Acknowledgement,
} from '#http';
import {
  ApiDocument,
  createLogger,
  EvidenceLimit,
  Feed,
  FeedReaders,
  listApiRoutes,
  Metrics,
  openEdge,
  RateLimit,
  Readiness,
  RouteSettings,
  SigningIssuer,
  TokenVerifier,
  type Edge,
  type Logger,
} from '#engine/http/opening';
import { HttpModule } from '#engine/http/http.module.ts';
import { Disclosures } from '#community/people/disclosures.service.ts';
import { Standing } from '#community/people/standing.service.ts';
import '#engine/runtime/views';
import { Nested } from '#validation';
import { inquireIn } from '../../support/inquire.ts';
import { MemoryLog } from '../../support/memory-log.ts';

type NoteEvent =
  | Event<'NotePinned', { note: string; text: string; by: string }>
  | Event<'NoteHidden', { note: string; by: string }>
  | Event<'BoardCleared', { by: string }>;

const noteEvents = describeEvents<NoteEvent>({
  NotePinned: { wire: 'toy.note-pinned.v1', visibility: 'public' },
  NoteHidden: { wire: 'toy.note-hidden.v1', visibility: 'community' },
  BoardCleared: { wire: 'toy.board-cleared.v1', visibility: 'community' },
});

const rejections = defineRejections({
  ToyNoteHidden: [409, 'the note is hidden', 'A hidden note stays hidden.'],
  ToyRudeNote: [422, 'the note is rude', 'Notes are kind.'],
});

class Frame {
  @IsInt()
  @Min(1)
  @Max(10)
  readonly width!: number;
}

class PinNote {
  @IsString()
  @Length(1, 2_000)
  readonly text!: string;

  @IsOptional()
  @Nested(() => Frame)
  readonly frame?: Frame;
}

class HideNote {
  @Matches(/^[0-9a-f-]{36}$/)
  readonly note!: string;

  @IsOptional()
  @IsIn(['old', 'wrong'])
  readonly because?: string;
}

const note = decider<NoteEvent, { hidden: boolean; exists: boolean }>()({
  name: 'toy-note',
  initial: { hidden: false, exists: false },
  decide: {
    PinNote: ({ text }: PinNote, _: { hidden: boolean }, { newId, actor }: Act) => {
      if (text === 'break-it') throw new Error('a bug');
      return text === 'rude'
        ? refuse(rejections.ToyRudeNote({ text }))
        : accept<NoteEvent>({ type: 'NotePinned', data: { note: newId(), text, by: actor } });
    },
    ClearBoard: (_: ClearBoard, __: { hidden: boolean }, { actor }: Act) =>
      accept<NoteEvent>({ type: 'BoardCleared', data: { by: actor } }),
    HideNote: ({ note: id }: HideNote, { hidden }: { hidden: boolean }, { actor }: Act) =>
      hidden
        ? refuse(rejections.ToyNoteHidden())
        : accept<NoteEvent>({ type: 'NoteHidden', data: { note: id, by: actor } }),
  },
  evolve: (state, event) => ({ exists: true, hidden: state.hidden || event.type === 'NoteHidden' }),
});

/** A command without properties. */
class ClearBoard {}

class NoteFilter extends Paging {
  @IsOptional()
  @IsString()
  @Length(1, 40)
  readonly by?: string;
}

const NOTE = { type: 'object', properties: { text: { type: 'string' } }, required: ['text'] };

@Controller('notes')
class NoteController {
  constructor(
    private readonly commands: Commands,
    private readonly log: LogReader,
  ) {}

  @Post()
  @ForLinkedPersons()
  @Describes('Pin a note')
  @Rejects('ToyRudeNote')
  pin(@Command(PinNote) command: PinNote, @Acting() acting: Acting): Promise<Acknowledgement> {
    return this.commands.run(command, acting);
  }

  @Post(':note/hide')
  @ForLinkedPersons()
  @Describes('Hide a note')
  @Rejects('ToyNoteHidden')
  hide(@Command(HideNote) command: HideNote, @Acting() acting: Acting): Promise<Acknowledgement> {
    return this.commands.run(command, acting);
  }

  @Post('clear')
  @ForLinkedPersons()
  @Describes('Clear the board')
  clear(@Command(ClearBoard) command: ClearBoard, @Acting() acting: Acting): Promise<Acknowledgement> {
    return this.commands.run(command, acting);
  }

  @Get()
  @Public()
  @Describes('Notes')
  @Answers('Note', NOTE, 'page')
  list(@Reading() { asOf }: Reading, @Listing(NoteFilter) filter: NoteFilter, @Viewing() viewer: Viewer) {
    return answer(asOf ?? this.log.head().position, { rows: [], filter, viewer });
  }

  @Get(':note')
  @ForLinkedPersons()
  @Describes('A note')
  @Answers('Note', NOTE)
  one(@PathId('note') id: string, @Reading() { asOf }: Reading) {
    return answer(asOf ?? this.log.head().position, { id });
  }

  @Post('pictures')
  @ForRoles('keeper')
  @TakesFile()
  @Describes('Hang a picture')
  @Answers('Picture', { type: 'object' })
  async picture(@FileContent() { mediaType, content }: FileContent) {
    let size = 0;
    for await (const chunk of content) size += (chunk as Buffer).length;
    return { mediaType, size };
  }

  @Get('forgotten/route')
  @Describes('A route that grants nothing')
  forgotten() {
    return 'nobody sees this';
  }
}

const binding = handles(note, [PinNote, HideNote, ClearBoard], {
  stream: (command, act) => `note-${'note' in command ? command.note : 'text' in command ? act.newId() : 'board'}`,
});

@Module(featureModule({ controllers: [NoteController], handlers: [{ notes: [binding] }] }))
class NotesModule {}

@Global()
@Module({ providers: [{ provide: LogDisclosures, useClass: Disclosures }], exports: [LogDisclosures] })
class ToyModule {}

export const catalogue = new EventCatalogue([noteEvents, personEvents, membershipEvents]);

const noViews: ViewsPort = { read: () => Promise.reject(new Error('the toy service has no views')) };

export interface ToyService {
  readonly url: string;
  readonly log: MemoryLog;
  readonly clock: Clock;
  readonly issuer: SigningIssuer;
  readonly feed: Feed;
  readonly edge: Edge;
  /** A linked person by name, with a token. */
  person(name: string, roles?: readonly string[]): Promise<{ id: string; token: string }>;
  /** Appends as the system would. */
  append(stream: string, ...events: (NoteEvent | PersonEvent | MembershipEvent)[]): Promise<number>;
  close(): Promise<void>;
}

export interface ToyServiceOptions {
  readonly clock?: Clock;
  readonly rateLimit?: number;
  readonly logger?: Logger;
  readonly tokens?: (clock: Clock) => TokenVerifier;
}

export const AUDIENCE = 'urn:biolithic:toy';

export async function openToyService({
  clock = systemClock,
  rateLimit = 0,
  tokens,
  logger = createLogger(process.env['BIOLITHIC_TEST_LOG'] ?? 'silent'),
}: ToyServiceOptions = {}): Promise<ToyService> {
  const directory = mkdtempSync(join(tmpdir(), 'biolithic-toy-'));
  const log = new MemoryLog({ clock });
  const secrets = openSecretsDirectory(directory, { create: true, clock });
  const metrics = new Metrics();
  const issuer = new SigningIssuer(secrets, 'toy', AUDIENCE);
  const staleness = { staleSince: () => undefined };
  const readers = new FeedReaders(staleness);
  const bindings = bindingsOf(NotesModule);
  const executor = new CommandExecutor({
    log,
    catalogue,
    bindings,
    views: noViews,
    secrets,
    inquire: inquireIn(log, catalogue),
    clock,
    observer: metrics,
  });
  const feed = new Feed(log, catalogue, executor.folds, (error) => {
    throw error;
  });
  const standing = new Standing(log, executor.folds, clock, { isInvolved: () => false, isKeptToMembers: () => false });
  let edge: Edge | undefined;
  const onProblem = (name: string) => metrics.countRejection(name);
  const timeline = {
    positionAt: (time: number) => log.positionAt(time),
    now: () => clock.now(),
    timeZone: () => 'UTC',
  };
  const bodyLimit = 64 * 1024;
  const checks = Object.fromEntries(
    ['log', 'views', 'obligations', 'clock', 'accepting'].map((name) => [name, { ok: true }]),
  );
  const ports = [
    { provide: LogReader, useValue: log },
    { provide: ServiceClock, useValue: clock },
    { provide: CommandExecutor, useValue: executor },
    { provide: EventCatalogue, useValue: catalogue },
    { provide: Secrets, useValue: secrets },
    { provide: CallerStanding, useValue: standing },
    { provide: Feed, useValue: feed },
    { provide: FeedReaders, useValue: readers },
    { provide: Metrics, useValue: metrics },
    { provide: LocalIssuer, useValue: issuer },
    { provide: TokenVerifier, useValue: tokens?.(clock) ?? TokenVerifier.local(issuer, AUDIENCE, clock) },
    { provide: Readiness, useValue: { report: () => ({ ready: true, version: '1.0.0', checks }) } },
    { provide: ApiDocument, useValue: new ApiDocument(() => ({ routes: listApiRoutes((edge as Edge).app) })) },
    { provide: RateLimit, useValue: new RateLimit(rateLimit) },
    { provide: EvidenceLimit, useValue: new EvidenceLimit(1024) },
    { provide: ViewKeeping, useValue: { status: () => [] } },
    { provide: ClockDial, useFactory: () => undefined },
    { provide: RouteSettings, useValue: { bodyLimit, logger, onProblem, staleness, timeline } },
  ];
  edge = await openEdge(
    { module: ToyModule, imports: [HttpModule, NotesModule], providers: ports, exports: ports },
    { bodyLimit, evidenceLimit: 1024, logger, onProblem },
  );
  const url = await edge.listen('127.0.0.1', 0);
  const append: ToyService['append'] = async (stream, ...events) => {
    const { lastPosition } = await log.append({
      stream,
      expected: log.streamHead(stream)?.revision ?? 'none',
      events: events.map((event) => catalogue.encode(event)),
      guards: [],
      commandId: crypto.randomUUID(),
      attempt: 0,
      metadata: { actor: 'system' },
    });
    return lastPosition;
  };
  return {
    url,
    log,
    clock,
    issuer,
    feed,
    edge,
    append,
    async person(name, roles) {
      const id = personIdOf('toy', name);
      await append(`person-${id}`, {
        type: 'PersonLinked',
        data: { person: id, purpose: 'member', name: secrets.seal(id, name), again: false },
      });
      if (roles)
        await append(`member-${id}`, {
          type: 'MemberAdmitted',
          data: { person: id, roles: roles as never, as: 'founder' },
        });
      const { token } = await issuer.mint(id, crypto.randomUUID(), instantOf(clock.now() + 3_600_000));
      return { id, token };
    },
    async close() {
      readers.close();
      feed.close();
      await edge.close();
      await executor.close();
      await log.shutdown();
      rmSync(directory, { recursive: true, force: true });
    },
  };
}

export const simulated = (): SimulatedClock => new SimulatedClock('2147-01-01T00:00:00.000Z');
