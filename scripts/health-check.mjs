// The container's health check: exits with 0 if the service is ready. Its arguments are the service's own command line.
import http from 'node:http';
import https from 'node:https';
import { readConfig } from '../dist/app/config.js';

const LOOPBACK = { '0.0.0.0': '127.0.0.1', '::': '::1' };

const start = process.argv.indexOf('start');
const { host, port, tlsCert } = readConfig(start < 0 ? [] : process.argv.slice(start + 1), process.env);
// The certificate is for the public name, not for the address inside the container.
const request = { host: LOOPBACK[host] ?? host, port, path: '/health/ready', rejectUnauthorized: false };

(tlsCert ? https : http)
  .get(request, ({ statusCode }) => process.exit(statusCode === 200 ? 0 : 1))
  .on('error', ({ message }) => {
    console.error(message);
    process.exit(1);
  });
