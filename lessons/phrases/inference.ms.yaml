# Overlapping tasks, shared keys and keys that are not locks.
rule.mutual-exclusion.tasks: "Dua tugas {who} yang bertindih berada dalam bahagian kritikal {resource} serentak. Kedua-duanya pemegang berasingan, walaupun dalam proses yang sama."
rule.lost-update.tasks: "{who} menimpa kemas kininya sendiri pada {resource} yang belum dibacanya."
event.enter.task: "Satu lagi tugas {who} memasuki bahagian kritikal {resource} sebelum tugas pertama keluar."
event.enter.shared: "{who} memasuki bahagian kritikal {resource} untuk membacanya, bersama {others}."
event.release.kept: "{who} selesai menggunakan {key} dan sengaja membiarkannya kekal."
event.lost.not-a-lock: "{key} tidak lagi dipaparkan sebagai kunci {who}."
why.kept: "ia sengaja membiarkan key itu kekal"
why.not-a-lock: "key itu tidak dijejak sebagai kunci"
