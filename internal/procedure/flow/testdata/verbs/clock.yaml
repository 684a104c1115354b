clocks: [{name: total, title: 办理时限, within: [{n: 20, unit: workday}], basis: {text: 本区设定, tag: D}}]
order: [{clock: {do: start, clock: total}}]
