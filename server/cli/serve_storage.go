package cli

import (
	"cmp"
	"context"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"

	"github.com/prometheus/client_golang/prometheus"

	"lockstep/server/classroom/roster"
	"lockstep/server/connections/redisconn"
	"lockstep/server/course/progress"
	"lockstep/server/runs/editions"
	"lockstep/server/storage/redisstore"
	"lockstep/server/storage/sqlitestore"
)

// storage holds a server's persistent state. It is closed after the services stop.
type storage struct {
	db       *sqlitestore.Store // nil with --redis
	isNew    bool               // db was created at this start
	redis    *redisconn.Client  // nil without --redis
	shared   *sharedState       // nil without --redis
	progress progress.Store
	rosters  roster.Store
	secret   func() []byte // signs cookies; the same after a restart, and on all servers
	inMemory bool          // nothing outlives the process
}

// prepareDataFolder sets c.Data to the server's folder, if it has one, and creates it.
func (c *serveCommand) prepareDataFolder() (err error) {
	if c.page != nil { // it stores nothing
		return nil
	}
	c.choice, err = chooseData(dataRequest{named: c.Data, own: c.ownFolder(), redis: c.Redis != ""})
	if err != nil {
		return err
	}

	if dir := cmp.Or(c.choice.dir, c.choice.replaced); dir != "" {
		if err := refuseUnrestored(dir); err != nil {
			return err
		}
	}

	c.Data = c.choice.dir
	if c.Data == "" || c.choice.defaultOf == "" {
		return c.create()
	}
	if err := os.MkdirAll(c.Data, 0o700); err != nil {
		return fmt.Errorf("cannot create the default data folder: %s. Name a folder that %s can write to, with --data or LOCKSTEP_DATA", escape(err.Error()), sqlitestore.DescribeAccount())
	}
	return nil
}

func (c *serveCommand) ownFolder() *defaultFolder {
	switch {
	case c.teaching != nil:
		return &folderOfTeach
	case c.Watch:
		return &folderOfWatch
	}
	return &folderOfServe
}

func (c *serveCommand) openStorage(ctx context.Context, options serveOptions, log *slog.Logger) (*storage, error) {
	if options.redis != nil {
		shared, err := c.openSharedState(ctx, *options.redis, log)
		if err != nil {
			return nil, err
		}
		return &storage{
			redis:    shared.client,
			shared:   shared,
			progress: redisstore.Progress(shared.client),
			rosters:  redisstore.Rosters(shared.client),
			secret:   shared.sessionKey.Bytes,
		}, nil
	}

	isNew := sqlitestore.IsNew(c.Data)
	db, err := c.openDatabase(log)
	if err != nil {
		return nil, err
	}
	secret, err := db.Secret()
	if err == nil {
		err = c.rememberLessons(db)
	}
	if err != nil {
		db.Close()
		return nil, err
	}

	return &storage{
		db:       db,
		isNew:    isNew,
		progress: db.Progress(),
		rosters:  db.Rosters(),
		secret:   func() []byte { return secret },
		inMemory: c.Data == "",
	}, nil
}

// rememberLessons records which folder of lessons the server reads, for backup. No server loads a folder
// because of that record.
func (c *serveCommand) rememberLessons(db *sqlitestore.Store) (err error) {
	path := "" // the data folder's
	if used := c.contentData(); used != c.dataFlag && isFolder(used.lessons()) {
		if path, err = filepath.Abs(used.lessons()); err != nil {
			return fmt.Errorf("--lessons: %w", err)
		}
	}
	return db.RememberLessons(path)
}

// openDatabase opens the SQLite database. It is in memory for the pages of --web, which have no data folder.
func (c *serveCommand) openDatabase(log *slog.Logger) (*sqlitestore.Store, error) {
	if c.Data == "" {
		return sqlitestore.Open("")
	}
	if err := refuseStaleDatabase(c.Data, "Start the server with --redis or LOCKSTEP_REDIS"); err != nil {
		return nil, err
	}

	db, err := sqlitestore.Open(c.Data)
	if err == nil && db.Err() != nil {
		log.Error("lessons are served, but rooms and synced progress cannot change until there is space", "err", db.Err())
	}
	return db, err
}

// syncContent stores the current versions (editions) of the content's scenarios and makes
// earlier versions available to its library. It runs after every load, before the content is
// served.
func (s *storage) syncContent(content *content) error {
	if s.shared != nil {
		s.shared.publish(content)
		return nil
	}
	return s.db.SyncEditions(editions.Attach(content.library))
}

// ready reports why changes cannot be stored, or nil.
func (s *storage) ready() error {
	if s.redis != nil {
		return s.redis.Err()
	}
	return s.db.Err()
}

// metric shows whether writes to the database are failing, as on a full disk.
func (s *storage) metric() prometheus.Collector {
	options := prometheus.GaugeOpts{
		Name: "lockstep_data_folder_unwritable",
		Help: "1 while writes to the database in the data folder fail, otherwise 0.",
	}
	return prometheus.NewGaugeFunc(options, func() float64 {
		if s.db != nil && s.db.Err() != nil {
			return 1
		}
		return 0
	})
}

func (s *storage) close() error {
	if s.shared != nil {
		s.shared.close()
		return nil
	}
	if err := s.db.Close(); err != nil {
		return fmt.Errorf("final write failed: %w", err)
	}
	return nil
}
