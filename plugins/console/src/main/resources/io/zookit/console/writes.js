// Writes whose response may be lost. A failure then does not show that nothing was changed, so the current state decides.

import {Failure, get, post, postChange} from './server.js';
import {bytesOf} from './values.js';

const CHECK_TIMEOUT_MILLIS = 8000;
const OPEN_ACL = 'world:anyone:cdrwa';

/** Whether the response is missing, is incomplete or comes from a proxy. The server's own 503 states whether the outcome is known. */
const isLost = ({status}) => status < 400 || status >= 500 && status !== 503;

/** Whether a write may have been applied. The user or the browser may have repeated it, and the repetition conflicts with the first attempt. */
const isAmbiguous = failure => isLost(failure) || [404, 409, 503].includes(failure.status);

/**
 * Awaits a write that can safely be repeated. Resolves to its response, or to null if only the current state shows that it has been applied.
 *
 * @param isApplied resolves to whether the state is that after the write
 */
export async function confirmed(write, isApplied = async () => false) {
  try {
    return await write;
  } catch (failure) {
    // If the check fails too, the outcome remains unknown, which the message states.
    if (isAmbiguous(failure) && await isApplied().catch(() => false)) {
      return null;
    }
    throw isLost(failure) ? new Failure(failure.status, `${failure.message} The change may or may not have been applied, and can safely be repeated.`) : failure;
  }
}

/** Resolves to the current state of a znode, or to null if it does not exist. */
export const findZnode = path =>
  get('znode', {path}, CHECK_TIMEOUT_MILLIS).catch(failure => failure.status === 404 ? null : Promise.reject(failure));

function hasData(znode, data) {
  const bytes = bytesOf(znode.data);
  return znode.bytes === data.length && bytes.every((byte, index) => byte === data[index]);
}

/** Whether a znode has been set to some data since an earlier state. */
export const wasSetTo = (data, earlier, current) => current?.czxid === earlier.czxid && current.version !== earlier.version && hasData(current, data);

/** Sets the data of a znode that was displayed. The data is null for a znode without a value. */
export const setData = (znode, data) => confirmed(
  postChange('set', znode, {version: znode.version, ...data === null ? {noData: true} : {}}, data ?? ''),
  async () => wasSetTo(data ?? [], znode, await findZnode(znode.path)));

/** Deletes a znode that was displayed, or some of its subtree. Resolves to the response, or to null if the znode is gone. */
export const deleteZnode = (znode, parameters = {}) =>
  confirmed(postChange('delete', znode, {version: znode.version, ...parameters}), async () => await findZnode(znode.path) === null);

/** Returns a function that creates a znode, for all attempts of one dialog. A znode that existed before them is never taken for their result. */
export function znodeCreator() {
  const absent = new Set();
  return async (path, data, own) => {
    // The write reports why a path is invalid or protected.
    if (await findZnode(path).catch(() => true) === null) {
      absent.add(path);
    }
    await confirmed(post('create', own ? {path, own} : {path}, data), async () => {
      const current = absent.has(path) && await findZnode(path);
      return current && !current.owner && hasData(current, data) && current.acl.includes(OPEN_ACL) !== own;
    });
  };
}
