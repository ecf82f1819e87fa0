// What the page asks of the server, and has it do.

import {visible} from './dom.js';
import {sentence} from './format.js';

const REQUESTS = '/console/api/';
const VISITOR_MILLIS = 8000;

export class Failure extends Error {
  constructor(status, message) {
    super(message);
    this.status = status;
  }
}

/** Whether a request may have failed because the login has ended. A local browser then becomes a guest, and gets 403 instead of 401. */
const isDenial = failure => failure.status === 401 || failure.status === 403;

/**
 * The page's reactions to a denied request, which main.js sets. check updates the displayed user. renew also asks for the password if the login
 * has ended, and resolves to whether the request should be repeated.
 */
export const login = {check: async () => {}, renew: async () => false};

async function answer(request) {
  let response;
  try {
    response = await request;
  } catch {
    throw new Failure(0, 'This server is not responding.');
  }
  const facts = await response.json().catch(() => ({error: `The server returned an invalid response with status ${response.status}.`, invalid: true}));
  if (!response.ok || facts.invalid) {
    throw new Failure(response.status, visible(sentence(String(facts.error))));
  }
  return facts;
}

const signal = timeoutMillis => timeoutMillis ? AbortSignal.timeout(timeoutMillis) : undefined;

/** The time of the user's last input. Requests report it, so that those that the page sends by itself do not prolong the login. */
let inputAt = Date.now();
for (const type of ['pointerdown', 'click', 'keydown', 'input', 'wheel', 'hashchange']) {
  addEventListener(type, () => {
    inputAt = Date.now();
  }, {capture: true, passive: true});
}

const send = (name, parameters, timeoutMillis, options = {}) => answer(fetch(REQUESTS + name + '?' + new URLSearchParams(parameters),
  {...options, headers: {'Console-Idle-Millis': Math.max(0, Date.now() - inputAt)}, signal: signal(timeoutMillis)}));

function checkLogin(failure) {
  if (isDenial(failure)) {
    void login.check();
  }
  throw failure;
}

const withRenewedLogin = request => request().catch(async failure => {
  if (isDenial(failure) && await login.renew()) {
    return request();
  }
  throw failure;
});

/** Returns the user and their permissions. */
export const getVisitor = () => send('visitor', {}, VISITOR_MILLIS);

export const get = (name, parameters = {}, timeoutMillis = 0) => send(name, parameters, timeoutMillis).catch(checkLogin);

/** Sends a POST request without ever asking for a password, as polls and the login itself must. */
export const postOnce = (name, parameters = {}, body = '', timeoutMillis = 0) =>
  send(name, parameters, timeoutMillis, {method: 'POST', body}).catch(checkLogin);

/** Sends a write, and repeats it after a new login if the user's has ended. The body carries what no URL should, such as values. */
export const post = (name, parameters = {}, body = '') => withRenewedLogin(() => send(name, parameters, 0, {method: 'POST', body}));

/** Changes a znode that was displayed. Its version alone does not reveal that it was deleted and created again. */
export const postChange = (name, {path, czxid}, parameters, body = '') => withRenewedLogin(async () => {
  if ((await send('znode', {path})).czxid !== czxid) {
    throw new Failure(409, `${visible(path)} was deleted and created again by another client.`);
  }
  return send(name, {path, ...parameters}, 0, {method: 'POST', body});
});
