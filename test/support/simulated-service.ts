// A service in this process whose clock only moves when a test says so.
import { after, instantOf, msOf, type Duration } from '#kernel';
import { Person } from './person.ts';
import { headOf } from './requests.ts';
import { startTestService, type ServiceHere, type ServiceHereOptions } from './service.ts';

const MORNING = '2147-03-01T09:00:00.000Z';

export interface SimulatedOptions extends ServiceHereOptions {
  /** Where the clock starts. */
  readonly begins?: string;
}

export class SimulatedService {
  readonly service: ServiceHere;
  /** A visitor without a token. */
  readonly anybody: Person;
  private now: string;

  private constructor(service: ServiceHere, now: string) {
    this.now = now;
    this.service = service;
    this.anybody = new Person(service.url);
  }

  static async open({ argv = [], begins = MORNING, ...options }: SimulatedOptions = {}): Promise<SimulatedService> {
    const service = await startTestService({ ...options, argv: ['--clock', 'simulated', ...argv] });
    await service.passTime(begins);
    return new SimulatedService(service, begins);
  }

  /** The first founder, with a token that outlasts any test. */
  async founder(): Promise<Person> {
    const token = await this.service.service.issuer?.firstFounderToken(after(this.now, { days: 3650 }));
    return new Person(this.service.url, { token: token ?? '' });
  }

  async operator(): Promise<Person> {
    return new Person(this.service.url, { token: await this.service.operatorToken() });
  }

  /** Moves the clock, and carries out what falls due. Returns the log's last position. */
  async passes(time: Duration): Promise<number> {
    this.now = after(this.now, time);
    await this.service.passTime(this.now);
    return this.head();
  }

  in(time: Duration): string {
    return after(this.now, time);
  }

  ago(ms: number): string {
    return instantOf(msOf(this.now) - ms);
  }

  /** The log's last position. */
  head(): Promise<number> {
    return headOf(this.service.url);
  }

  close(): Promise<void> {
    return this.service.close();
  }
}
