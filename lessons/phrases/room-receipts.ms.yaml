room.votes-lost: "Satu jawapan anda hilang akibat kegagalan pelayan. Jika soalan itu ditanya semula, sila jawab sekali lagi."
room.votes-lost.presenter: "Jawapan yang hilang akibat kegagalan pelayan: {n}. Tanya soalan itu semula untuk mendapatkannya."
room.outdated: "Lockstep telah dikemas kini. Muat semula halaman ini."
