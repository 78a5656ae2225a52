id: crashed-holder
title: The holder crashes
cluster: {single: {}}
clients:
  - {id: A, work: {on: report, takes: 2s}}
  - {id: B, start: 1500ms, work: {on: report, takes: 1s}}
resources:
  report: {kind: file}
faults:
  - {at: 1s, crash: {client: A}}
