"""Writes the files of resources/formats/tables with the programs that people use.

pip install pandas pyarrow polars openpyxl xlsxwriter liac-arff pyreadstat odfpy xlwt scipy
"""

import datetime as dt
import decimal
import sqlite3
import zipfile
from pathlib import Path

import arff
import numpy as np
import openpyxl
import pandas as pd
import polars as pl
import pyarrow as pa
import pyarrow.parquet as pq
import pyreadstat
import scipy.io
import xlsxwriter
import xlwt
from openpyxl.utils.datetime import CALENDAR_MAC_1904

OUT = Path(__file__).parents[1] / "resources/formats/tables"
ROWS = 12
random = np.random.default_rng(0)
FRUIT = pd.DataFrame(
    {
        "length": random.integers(1000, 9000, ROWS) / 1000,
        "mass": np.where(np.arange(ROWS) == 3, np.nan, random.integers(200, 900, ROWS) / 10),
        "seeds": random.integers(0, 5, ROWS),
        "soil": ["clay", "löss", "it's, sand"] * 4,
        "sprayed": [True, False, False, True] * 3,
        "picked": pd.to_datetime("2024-02-25") + pd.to_timedelta(random.integers(0, 40, ROWS), unit="D"),
        "label": ["ripe", "green"] * 6,
    }
)


def same_table():
    """Each of these holds FRUIT."""
    FRUIT.to_csv(OUT / "fruit.csv", index=False)
    FRUIT.to_excel(OUT / "openpyxl.xlsx", engine="openpyxl", index=False)
    FRUIT.to_excel(OUT / "xlsxwriter.xlsx", engine="xlsxwriter", startrow=2, startcol=1)
    FRUIT.to_parquet(OUT / "snappy.parquet")
    typed = FRUIT.astype({"length": "float32", "soil": "category", "seeds": "uint8"})
    typed.set_axis(random.permutation(ROWS) * 3).to_parquet(OUT / "gzip.parquet", compression="gzip")
    pl.from_pandas(FRUIT).with_columns(pl.col("picked").dt.date()).write_parquet(OUT / "zstd.parquet")
    decimals = FRUIT.assign(length=[decimal.Decimal(str(length)) for length in FRUIT.length])
    spark = pa.Table.from_pandas(decimals).replace_schema_metadata()
    pq.write_table(spark, OUT / "int96.parquet", flavor="spark", row_group_size=7, store_schema=False)
    for orient in "records", "columns", "index", "split", "table":
        FRUIT.to_json(OUT / f"{orient}.json", orient=orient, date_format="iso")
    FRUIT.to_json(OUT / "lines.jsonl", orient="records", lines=True, date_format="iso")
    words = FRUIT.astype({"sprayed": str, "picked": str})
    types = ["REAL", "REAL", "INTEGER", sorted(set(FRUIT.soil)), ["True", "False"], "STRING", ["ripe", "green"]]
    with open(OUT / "fruit.arff", "w", encoding="utf-8") as file:
        arff.dump({"relation": "fruit", "attributes": list(zip(words, types, strict=True)), "data": words.values.tolist()}, file)


def workbooks():
    book = openpyxl.Workbook()
    book.epoch = CALENDAR_MAC_1904
    book.active.title = "About"
    for row in ("column", "meaning"), ("share", "of red skin"), ("label", "ripeness"):
        book.active.append(row)
    sheet = book.create_sheet("Harvest")
    sheet.append(["Harvest of 2024"])
    sheet.append([])
    sheet.append(["site", "share", "day", "time", "mass", "label"])
    sheet.append([None, None, None, None, "g"])
    for i in range(4):
        site = None if i % 2 else ["east", "west"][i // 2]
        mass = "#DIV/0!" if i == 2 else 20 + i
        sheet.append([site, (7 + i) / 100, dt.date(2024, 1, 1 + i), dt.time(6 * i), mass, ["ripe", "green"][i % 2]])
        sheet.cell(5 + i, 2).number_format = "0%"
    sheet.append(["Total", None, None, None, "=SUM(E5:E8)"])
    for cells in "A1:F1", "A5:A6", "A7:A8", "F3:F4":
        sheet.merge_cells(cells)
    sheet.row_dimensions[6].hidden = True
    book.save(OUT / "harvest.xlsx")

    with xlsxwriter.Workbook(OUT / "formulas.xlsx") as book:
        for name in "computed", "not computed":
            sheet = book.add_worksheet(name)
            sheet.write_row(0, 0, ["x", "twice", "label"])
            for i in range(4):
                sheet.write_row(1 + i, 0, [i, None, "ab"[i % 2]])
                sheet.write_formula(1 + i, 1, f"=2*A{2 + i}", None, 2 * i if name == "computed" else 0)


def parquet_types():
    pd.DataFrame(
        {
            "grade": pd.Categorical([1, 2, 5, 1]),
            "at": pd.date_range("1970-01-02 09:00", periods=4, freq="12h", tz="Asia/Tokyo"),
            "tags": [[1], [2, 3], [], [4]],
            "place": [{"x": 1, "y": 2}] * 4,
            "photo": [b"\0"] * 4,
            "Label": [1.5, 2.5, 3.5, 5.5],
            "label": ["a", "b"] * 2,
        }
    ).to_parquet(OUT / "types.parquet")


def refused():
    """The first bytes of files in other formats, and the whole of a zip file."""
    folder, small = OUT / "refused", FRUIT[["length", "label"]].head(2)
    folder.mkdir(exist_ok=True)
    small.to_feather(folder / "Feather")
    small.to_orc(folder / "ORC")
    small.to_pickle(folder / "pickle")
    small.to_stata(folder / "Stata")
    small.to_html(folder / "HTML")
    small.to_excel(folder / "ods.ods", engine="odf")
    pl.from_pandas(small).write_avro(folder / "Avro")
    pyreadstat.write_sav(small, folder / "SPSS")
    pyreadstat.write_xport(small, folder / "SAS")
    scipy.io.savemat(folder / "MATLAB", {"x": [1]}, appendmat=False)
    np.save(folder / "npy", [1])
    np.savez(folder / "npz", x=[1])
    book = xlwt.Workbook()
    book.add_sheet("fruit")
    book.save(folder / "xls")
    (folder / "SQLite").unlink(missing_ok=True)
    small.to_sql("fruit", sqlite3.connect(folder / "SQLite"))
    for file in list(folder.iterdir()):
        content = file.read_bytes()
        file.unlink()
        file.with_suffix("").write_bytes(content if content.startswith(b"PK") else content[:160])


def durations():
    """The same durations in each of Arrow's units, without the metadata of pandas."""
    (OUT / "durations").mkdir(exist_ok=True)
    for k, unit in enumerate(["s", "ms", "us", "ns"]):
        stay = pa.array([dt.timedelta(seconds=s) for s in (1, 90, 3600, 7)], pa.duration(unit))
        table = pa.table({"label": list("abab"), "stay": stay})
        pq.write_table(table, OUT / f"durations/part-0000{k}.parquet")


def strict():
    """The same dates as numbers, as ISO texts, and with the names of Strict Open XML."""
    for name, iso in [("dates.xlsx", False), ("iso-dates.xlsx", True)]:
        book = openpyxl.Workbook(iso_dates=iso)
        book.active.append(["day", "label"])
        for k in range(10):
            book.active.append([dt.date(2024, 3, 1 + k * 7 % 10), "ab"[k % 2]])
        book.create_sheet("About").append(["Made up"])
        book.save(OUT / name)
    with zipfile.ZipFile(OUT / "iso-dates.xlsx") as usual, zipfile.ZipFile(OUT / "strict.xlsx", "w") as out:
        for part in usual.namelist():
            text = usual.read(part).decode()
            for kind in ["spreadsheetml", "officeDocument"]:
                text = text.replace(f"schemas.openxmlformats.org/{kind}/2006", f"purl.oclc.org/ooxml/{kind}")
            out.writestr(part, text, zipfile.ZIP_DEFLATED)


if __name__ == "__main__":
    OUT.mkdir(exist_ok=True)
    same_table()
    workbooks()
    parquet_types()
    refused()
    durations()
    strict()
