/** The figures that the map and its legend share. Each fills a box of 24 × 24. */
export const LISTENER_PATH = 'M12 2a5 5 0 1 0 0 10 5 5 0 0 0 0-10ZM3.5 22c0-6 3.5-9 8.5-9s8.5 3 8.5 9Z'
export const TICKET_PATH = 'M1 5h22v4.5a2.5 2.5 0 0 0 0 5V19H1v-4.5a2.5 2.5 0 0 0 0-5Z'
export const HOUSE_PATH = 'M12 1 24 12H20.5V23H14.5V15H9.5V23H3.5V12H0Z'
