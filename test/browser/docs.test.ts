// The page to browse the API with, as a person sees it.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { declaredRejections } from '#kernel';
import { DESK, inBrowser, PHONE } from '../support/browser.ts';
import { startTestService, type ServiceHere } from '../support/service.ts';

/** Every property name in a JSON document's schemas, at any depth. */
function propertiesIn(json: string): string[] {
  const names = new Set<string>();
  JSON.parse(json, (key, value: object) => {
    if (key === 'properties') for (const name of Object.keys(value)) names.add(name);
    return value;
  });
  return [...names];
}

inBrowser('the API reference page', (browser) => {
  let service: ServiceHere;
  beforeAll(async () => {
    service = await startTestService();
  });
  afterAll(() => service.close());

  test('lists every route, property and refusal', async () => {
    const page = await browser.page(DESK);
    await page.goto(`${service.url}/docs`);
    await page.getByText('Live feed', { exact: true }).waitFor();
    expect(await page.title()).toBe('Biolithic — API');
    const json = await (await fetch(`${service.url}/openapi.json`)).text();
    const routes = Object.entries<object>(JSON.parse(json).paths).flatMap(([path, methods]) =>
      Object.keys(methods).map((method) => `${method.toUpperCase()} ${path}`),
    );
    expect((await page.locator('summary code').allTextContents()).toSorted()).toEqual(routes.toSorted());
    const terms = new Set(await page.locator('dt code').allTextContents());
    expect(propertiesIn(json).filter((name) => !terms.has(name))).toEqual([]);
    const refusals = await page.locator('#refusals').textContent();
    const texts = [...declaredRejections()].flatMap(([name, [, title, rule]]) => [
      name,
      title,
      rule.replaceAll('`', ''),
    ]);
    expect(texts.filter((text) => !refusals?.includes(text))).toEqual([]);
  });

  test('leads from a route to its types, on a phone', async () => {
    const page = await browser.page(PHONE);
    await page.goto(`${service.url}/docs`);
    const route = page.locator('details', { hasText: 'PUT /proposals/{proposal}/ballot ' }).first();
    await route.locator('summary').click();
    await route.getByRole('link', { name: 'DryRun', exact: true }).click();
    await page.locator('#type-DryRun').waitFor();
    expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(PHONE.width);
  });
});
