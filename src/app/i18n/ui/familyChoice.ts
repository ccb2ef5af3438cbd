/** Text for choosing a consensus family and its mode. */
export const familyChoiceText = { family: 'Family', mode: 'Mode', onlyMode: 'This family has one mode' }
