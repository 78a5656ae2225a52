package sqlitestore

import (
	"context"
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
)

// BackupFolder copies a folder to target, which appears only once it is complete, and which only
// its owner can open.
//
// Unlike [os.CopyFS], it copies what a symbolic link leads to, because the link may lead nowhere
// on the machine that restores the backup. It leaves out what has no content: broken links, links
// to an enclosing folder, pipes and devices.
func BackupFolder(ctx context.Context, source, target string) error {
	return createFolder(target, func(temp string) error {
		tempInfo, err := os.Stat(temp) // it may be inside source
		if err != nil {
			return err
		}
		sourceInfo, err := os.Stat(source)
		if err != nil {
			return err
		}
		return copyEntries(ctx, source, temp, []fs.FileInfo{tempInfo, sourceInfo})
	})
}

// BackupFiles is [BackupFolder] for some of a folder's files, whose names are as in [fs.FS].
func BackupFiles(ctx context.Context, source string, names []string, target string) error {
	return createFolder(target, func(temp string) error {
		for _, name := range names {
			if err := ctx.Err(); err != nil {
				return err
			}
			copied := filepath.Join(temp, filepath.FromSlash(name))
			if err := os.MkdirAll(filepath.Dir(copied), 0o755); err != nil {
				return err
			}
			if err := copyFile(filepath.Join(source, filepath.FromSlash(name)), copied); err != nil {
				return err
			}
		}

		return filepath.WalkDir(temp, func(path string, entry fs.DirEntry, err error) error {
			if err != nil || !entry.IsDir() {
				return err
			}
			return syncDir(path)
		})
	})
}

// createFolder has fill write a temporary folder, and then renames it to target.
func createFolder(target string, fill func(temp string) error) error {
	temp, err := os.MkdirTemp(filepath.Dir(target), ".lockstep-backup-*")
	if err != nil {
		return err
	}
	defer os.RemoveAll(temp)

	if err := fill(temp); err != nil {
		return err
	}
	return os.Rename(temp, target)
}

// copyEntries copies the contents of source into the folder target. It does not enter the excluded
// folders, which would make it loop.
func copyEntries(ctx context.Context, source, target string, excluded []fs.FileInfo) error {
	entries, err := os.ReadDir(source)
	if err != nil {
		return err
	}
	for _, entry := range entries {
		if err := ctx.Err(); err != nil {
			return err
		}
		if err := copyEntry(ctx, filepath.Join(source, entry.Name()), filepath.Join(target, entry.Name()), excluded); err != nil {
			return err
		}
	}
	return syncDir(target)
}

func copyEntry(ctx context.Context, source, target string, excluded []fs.FileInfo) error {
	info, err := os.Stat(source)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		return err
	}
	if info.Mode().IsRegular() {
		return copyFile(source, target)
	}

	isExcluded := slices.ContainsFunc(excluded, func(other fs.FileInfo) bool { return os.SameFile(info, other) })
	if !info.IsDir() || isExcluded {
		return nil
	}
	if err := os.Mkdir(target, 0o755); err != nil {
		return err
	}
	return copyEntries(ctx, source, target, append(excluded, info))
}

func copyFile(source, target string) error {
	in, err := os.Open(source)
	if err != nil {
		return err
	}
	defer in.Close()

	out, err := os.OpenFile(target, os.O_CREATE|os.O_EXCL|os.O_WRONLY, 0o644)
	if err != nil {
		return err
	}
	_, err = io.Copy(out, in)
	return errors.Join(err, out.Sync(), out.Close())
}
