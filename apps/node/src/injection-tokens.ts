/** Provides the `Config`. */
export const CONFIG = Symbol('Config');
/** Provides the `OpenNode`. */
export const OPEN_NODE = Symbol('OpenNode');
