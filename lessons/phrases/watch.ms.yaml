# The problem list of serve --watch.

site.watch.problems: "Masalah untuk dibaiki. Halaman ini dikemas kini apabila anda menyimpan fail."
site.watch.offline: "Pelayan tidak memberi respons. Pastikan lockstep serve --watch sedang berjalan."
