// A town on a clock that can be wrong. Its protocol "copper-stays" has 20 days to run, and Kai is the digester's contact.
import { readConfig } from '#app/config.ts';
import { startService, type Service } from '#app/service.ts';
import { after, instantOf } from '#kernel';
import { WebModule } from '#web/web.module.ts';
import { SteeredClock } from '../engine/runtime/service.ts';
import { Browser, browserOf } from './plain-browser.ts';
import { call } from './requests.ts';
import { startTestService } from './service.ts';
import { temporaryDirectory } from './temporary.ts';
import { QUICK_RULES, TestTown } from './town.ts';
import { until } from './until.ts';

export const MINUTE = 60_000;
export const DAY = 86_400_000;

export type RealTimeTown = Awaited<ReturnType<typeof foundRealTimeTown>>;

export async function foundRealTimeTown(foundedAt = Date.now()) {
  const clock = new SteeredClock(instantOf(foundedAt));
  const files = temporaryDirectory();
  const here = await startTestService({ data: files.path, clock });
  let service: Service = here.service;
  let town = await TestTown.found(here, { ...QUICK_RULES, outage: { seconds: 0 } });
  const kai = await town.member('Kai');
  const digester = await town.makes(town.zara, 'POST /places', { name: 'Digester', party: town.community });
  await town.does(town.zara, `POST /incidents/plans/${digester}`, { contacts: [kai.id] });
  const measure = {
    kind: 'adopt-protocol',
    protocol: 'copper-stays',
    clauses: [],
    until: after(instantOf(foundedAt), { days: 20 }),
  };
  const proposal = await town.callsVote({ title: 'Copper stays here', measure }, instantOf(foundedAt + MINUTE));
  await town.until(`/proposals/${proposal}`, kai.token, ({ state }) => state === 'voting');
  for (const one of [...town.founders, kai])
    await town.does(one, `PUT /proposals/${proposal}/ballot`, { choice: 'yes' });

  async function pass(ms: number): Promise<void> {
    service.clockKeeper?.look();
    clock.pass(ms);
    service.clockKeeper?.look();
    await service.obligations.clockMoved();
  }
  await pass(MINUTE);
  await town.until(`/proposals/${proposal}`, kai.token, ({ state }) => state === 'enacted');
  const { cookie } = await browserOf(here, kai.id);
  const health = async () => (await call(service.url, 'GET', '/health/ready')).body;

  return {
    clock,
    data: files.path,
    kai,
    digester,
    cookie,
    pass,
    health,
    get service() {
      return service;
    },
    get town() {
      return town;
    },
    /** An ordinary entry by a steward's program, with a token that is valid by the clock. */
    async registerParty() {
      const { token } = await service.issuer!.mint(town.zara.id, 'program', instantOf(clock.now() + DAY));
      return town.does({ ...town.zara, token }, 'POST /parties', { kind: 'external', name: 'Glassworks' });
    },
    kaisBrowser: () => Object.assign(new Browser(service.url), { cookie }),
    events: (type: string) => service.stores.log.readAll(0, 10_000).filter((event) => event.type.includes(`.${type}.`)),
    isReady: () => until(async () => (await health())['ready'] === true, 'the service to be ready'),
    async restartAfterJump(byMs: number): Promise<void> {
      await service.close();
      clock.jump(byMs);
      const config = readConfig(
        ['--port', '0', '--data', files.path, '--rate-limit', '0', '--log-level', 'silent'],
        {},
      );
      service = await startService(WebModule, config, undefined, clock);
      town = town.at(service.url);
      const { obligations, stores } = service;
      await until(() => obligations.status().followed >= stores.log.head().position, 'the deadlines to be loaded');
    },
    async close(): Promise<void> {
      await service.close();
      files.remove();
    },
  };
}
