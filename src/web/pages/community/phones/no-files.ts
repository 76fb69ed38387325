// A saved file outlasts the lock, so a shared phone gets none that depends on who asks for it.
import { Readable } from 'node:stream';
import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify';
import { edgeRejections, phoneOf } from '#http';

/** The routes whose files are meant for every member. A voter needs to read what is attached to a proposal. */
const FOR_EVERY_MEMBER = [
  '/proposals/:proposal/attachments/:attachment',
  '/protocols/:protocol/file',
  '/documentaries/:documentary/zip',
];

/** A picture that is part of a page is not saved, whatever its headers say. */
const wouldBeSaved = ({ headers }: FastifyRequest, reply: FastifyReply): boolean =>
  String(reply.getHeader('content-disposition')).startsWith('attachment') && !headers.accept?.startsWith('image/');

export function keepFilesOffSharedPhones(server: FastifyInstance): void {
  server.addHook('onSend', (request, reply, payload, done) => {
    const isRefused =
      phoneOf(request)?.active &&
      wouldBeSaved(request, reply) &&
      !FOR_EVERY_MEMBER.includes(request.routeOptions.url ?? '');
    if (!isRefused) return done(null, payload);
    if (payload instanceof Readable) payload.destroy();
    done(edgeRejections.NoFilesOnSharedPhone());
  });
}
