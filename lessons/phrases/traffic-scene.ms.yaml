# Labels in the pictures of runs with traffic.

scene.title.race: "Siapa melakukan apa, mengikut masa"
scene.title.load: "Permintaan dan pertanyaan mengikut masa"
scene.stale-read: "bacaan lapuk"
scene.overload: "beban lampau"
scene.unanswered: "tidak dijawab"
scene.lost-message: "mesej hilang"
scene.duplicate-effect: "kesan berganda"
scene.over-limit: "melebihi had"
scene.under-limit: "terlalu sedikit dibenarkan"

scene.traffic.up: "berjalan"
scene.traffic.table: "Jadual {name}"

# Experiments in the playground
experiment.traffic.title: "Suntik kegagalan"
experiment.traffic.pause: "Jedakan klien"
experiment.traffic.pause.detail: "{who} terjeda selama {d} selepas pertanyaan pertama"
experiment.traffic.crash: "Ranapkan klien"
experiment.traffic.crash.detail: "{who} ranap selepas pertanyaan pertama"
experiment.traffic.flush: "Kosongkan Redis"
experiment.traffic.flush.detail: "{who} kehilangan semua key di pertengahan larian"

# The legend below a scene
legend.request-dot: "Setiap titik ialah satu permintaan. Titik kosong ditolak, atau menunggu pertanyaan permintaan lain."
legend.threshold: "Had yang ditetapkan oleh senario."
legend.violation: "Merah menandakan pelanggaran salah satu peraturan senario."
