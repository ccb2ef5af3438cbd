/** Text of the screen that explains why WebAssembly is unavailable. */
export const webAssemblyText = {
  disabled: {
    heading: 'WebAssembly is switched off',
    lead: 'Quorumble needs WebAssembly to run a node, the simulation and the lab. A security setting of this browser has switched it off. Change the setting, then reload.',
    remedies: [
      [
        'iPhone, iPad and Mac',
        'Exclude this site from Lockdown Mode: in Safari, open the settings for this website and switch Lockdown Mode off.'
      ],
      [
        'Chrome and Edge',
        'Allow JavaScript optimisation for this site, or exclude it from enhanced security, in the browser’s security settings.'
      ],
      [
        'Firefox and Tor Browser',
        'Set javascript.options.wasm to true in about:config. In Tor Browser, choose the Standard security level.'
      ],
      ['A school or work device', 'Ask its administrator, or use another browser.']
    ]
  },
  blocked: {
    heading: 'This site blocks WebAssembly',
    lead: 'Quorumble needs WebAssembly to run a node, the simulation and the lab. The content security policy of this site forbids it. No setting of your browser changes that.',
    remedies: [['The site’s operator', "Add 'wasm-unsafe-eval' to script-src in the Content-Security-Policy header."]]
  },
  dataUnchanged: 'If you have taken part from this browser before, your key and your chain are unchanged.',
  reload: 'Reload',
  learn: 'Read the concepts'
} as const
