// Shared worker that holds one feed connection per browser and sends the log's news to every tab.
import { followLog, type LogNews } from './feed.ts';

declare const self: { onconnect: (event: MessageEvent) => void };

const ports = new Set<MessagePort>();
/** The latest news of each kind, for tabs that open later. */
const latest = new Map<'position' | 'staleness', LogNews>();

followLog((news) => {
  latest.set('position' in news ? 'position' : 'staleness', news);
  for (const port of ports) port.postMessage(news);
});

self.onconnect = ({ ports: [port] }) => {
  if (!port) return;
  ports.add(port);
  for (const news of latest.values()) port.postMessage(news);
};
