// What a program gets at `/`, where a browser gets the first page.
import { Controller, Get, Header } from '@nestjs/common';
import { Answers, Describes, NEGOTIATED_BY, objectOf, Public } from '#http';

const LINKS = {
  docs: ['/docs', 'The API reference, which starts with real requests and responses.'],
  openapiCore: ['/openapi-core.json', 'The OpenAPI document of the core. Generate a client from this one first.'],
  openapi: ['/openapi.json', 'The OpenAPI document of all routes.'],
  community: ['/community', 'The community and its charter.'],
  proposals: ['/proposals', 'Proposals and their votes.'],
  protocols: ['/protocols', 'Protocol status: the rules that were voted in.'],
  meetings: ['/sessions', 'Meetings and their minutes.'],
  lots: ['/lots', 'Material custody: who owns and who holds each lot.'],
  siphonAttempts: ['/siphon-attempts', 'The refused requests of outside parties.'],
  sabotage: ['/sabotage', 'Sabotage reports.'],
  dashboard: ['/dashboard', 'The dashboard’s figures.'],
  record: ['/record', 'The events so far, newest first.'],
  feed: ['/feed', 'Events as they happen.'],
  projections: ['/views', 'The status of the projections, for the operator.'],
  health: ['/health/ready', 'Whether the service is ready.'],
} as const;

const mapLinks = <T>(to: (link: readonly [path: string, description: string]) => T): Record<string, T> =>
  Object.fromEntries(Object.entries(LINKS).map(([name, link]) => [name, to(link)]));

const PATHS = objectOf(mapLinks(([, description]) => ({ type: 'string', description })));

@Controller()
export class LinksController {
  @Get()
  @Public()
  @Describes('Get links to the reference and the main routes')
  @Answers('Links', objectOf({ links: { ...PATHS, description: 'Paths on this service.' } }))
  @Header('vary', NEGOTIATED_BY)
  list() {
    return { links: mapLinks(([path]) => path) };
  }
}
