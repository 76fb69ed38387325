// Opens the yard without a network.
import { serveOfflineCopy } from './serve-copy.ts';

serveOfflineCopy('yard');
