# Runs that differ from their scenario, and actions that could not run.
fault-answer.skipped: "Tindakan itu tidak dapat dijalankan."
fault-answer.skipped.message: "Tindakan {n} tiada kesan kerana {msg} tidak dalam perjalanan pada masa itu atau selepasnya."
site.run.original: "Senario asal: {summary}"
