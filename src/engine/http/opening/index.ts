// Exports for starting the HTTP server, used by the service and the command line. Controllers do not need them.
export { ApiDocument } from '../openapi/api-document.ts';
export { openEdge, type Edge } from '../edge.ts';
export { Feed } from '../feed/feed.ts';
export { FeedReaders } from '../feed/feed-readers.ts';
export { HttpModule, type EdgeParts } from '../http.module.ts';
export { createLogger, type Logger } from '../operations/logger.ts';
export { NoLocalIssuer, SigningIssuer } from '../auth/local-issuer.ts';
export { Metrics } from '../operations/metrics.ts';
export { OpenIdIssuer } from '../auth/openid-issuer.ts';
export { EvidenceLimit } from '../ports.ts';
export { RateLimit } from '../auth/rate-limit.ts';
export { Readiness, type ReadinessCheck, type ReadinessReport } from '../operations/readiness.ts';
export { TokenVerifier } from '../auth/tokens.ts';
