import { createContext } from "react";

/**
 * Whether a link, as in a message, has opened the task. Its approval is then already chosen. The desk chooses none,
 * because it opens one task after another and a double click would approve the next.
 */
export const OpenedByLink = createContext(false);
