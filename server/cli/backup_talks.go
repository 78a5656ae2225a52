package cli

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"log/slog"
	"maps"
	"slices"

	"lockstep/server/classroom/gradebook"
	"lockstep/server/course/talks"
	"lockstep/server/storage/sqlitestore"
)

// A scoredTalk is an author's talk in which the members of a class have voted. A class stores only answers,
// so its scores need the talk.
type scoredTalk struct {
	id     string
	folder string // the folder of lessons that has it, or ""
}

func (t scoredTalk) warn(stderr io.Writer, problem string) {
	fmt.Fprintf(stderr, "lockstep: warning: the talk %s has scores, but %s\n", escape(t.id), problem)
}

// checkContents reads the rooms and the learners of the database in dir, which has just been backed up or
// restored. It returns the scored talks, each with the first of the folders from which a server would load it.
func checkContents(ctx context.Context, dir string, folders []string) ([]scoredTalk, error) {
	const damaged = "the backup is damaged, because %s cannot be read: %s. An earlier backup may have it"
	if err := sqlitestore.CheckRooms(ctx, dir); err != nil {
		return nil, fmt.Errorf(damaged, "a room", escape(err.Error()))
	}
	ids, err := scoredTalkIDs(ctx, dir)
	if err != nil {
		return nil, fmt.Errorf(damaged, "a learner's record", escape(err.Error()))
	}
	return locateTalks(ids, folders)
}

// locateTalks finds the folder of each talk that is not built in.
func locateTalks(ids, folders []string) ([]scoredTalk, error) {
	defer programWorkers.Close() // loading a lesson plays its programs

	_, missing, err := splitTalks(dataFlag{}, ids)
	if err != nil {
		return nil, fmt.Errorf("cannot tell whether the backup has every talk that has scores: %s", escape(err.Error()))
	}

	var list []scoredTalk
	for _, folder := range folders {
		found, rest, err := splitTalks(dataFlag{Data: folder, isLessons: true}, missing)
		if err != nil { // a server would load no talk from it either
			continue
		}
		for _, id := range found {
			list = append(list, scoredTalk{id, folder})
		}
		missing = rest
	}
	for _, id := range missing {
		list = append(list, scoredTalk{id: id})
	}
	return list, nil
}

// scoredTalkIDs returns the IDs of the talks in which the members of any class have voted, in order.
func scoredTalkIDs(ctx context.Context, dir string) ([]string, error) {
	ids := make(map[string]bool)
	err := sqlitestore.EachLearner(ctx, dir, func(data []byte) error {
		record := new(gradebook.Record)
		if err := json.Unmarshal(data, record); err != nil {
			return err
		}
		for _, id := range gradebook.AttendedTalks([]*gradebook.Record{record}) {
			ids[id] = true
		}
		return nil
	})
	return slices.Sorted(maps.Keys(ids)), err
}

// splitTalks divides IDs by whether a server with the given lessons has their talks.
func splitTalks(data dataFlag, ids []string) (found, missing []string, err error) {
	if len(ids) == 0 {
		return nil, nil, nil
	}
	loaded, err := loadSilently(data)
	if err != nil {
		return nil, nil, err
	}

	for _, id := range ids {
		if talks.Find(loaded.talks, id) != nil {
			found = append(found, id)
		} else {
			missing = append(missing, id)
		}
	}
	return found, missing, nil
}

// loadSilently loads lessons as a server does, without logging their mistakes.
func loadSilently(data dataFlag) (*content, error) {
	return new(serveCommand).loadContentFrom(data, slog.New(slog.DiscardHandler))
}
