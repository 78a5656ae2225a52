# Notes on the parts of a call that a Redis client drops or garbles.
note.at: "Nota pada baris {line}: {note}"
note.option: "{client} mengabaikan pilihan {subject} dalam {call} tanpa sebarang ralat."
note.argument: "{client} mengabaikan argumen {subject} dalam {call} tanpa sebarang ralat."
note.callback: "{client} tidak akan memanggil callback yang diberikan kepada {call}. Gunakan await untuk mendapatkan hasilnya."
note.object: "{client} menghantar objek yang diberikan kepada {call} sebagai teks “[object Object]”."
note.instead: "Gunakan {code}."
note.timer: "Pemasa {subject} tercetus."
