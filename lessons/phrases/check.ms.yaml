check.skip.missed: "Ujian tidak mencapai keadaan yang diperlukan."
